#pragma once

#include "api/alertnotifications.h"
#include "models/orders.h"

namespace mdash::console {

/// Writes what the cluster knows around @p message, or around now if that has no key, into one JSON file, as a job. Parts that the node
/// refuses are null there, and the job names them.
void exportAlertIncident(ClusterClient &client, Jobs &jobs, const NotificationEntry &message, const QString &path);

} // namespace mdash::console
