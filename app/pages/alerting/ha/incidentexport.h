#pragma once

#include "api/alerting/alertnotifications.h"
#include "models/writerequests.h"

namespace mdash::console {

/// Starts a job that writes the cluster state at the time of @p message to one JSON file. If @p message has no key, it exports the current
/// state. Parts whose request fails are null in the file, and the job lists them.
void exportAlertIncident(ClusterClient &client, Jobs &jobs, const NotificationEntry &message, const QString &path);

} // namespace mdash::console
