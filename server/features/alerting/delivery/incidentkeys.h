#pragma once

#include "features/alerting/routing/notificationconfig.h"
#include "platform/storage/database.h"

namespace mdash {

/// Whether the service of that type of integration opens and closes incidents by a key.
[[nodiscard]] bool hasIncidents(std::string_view type);

/// The key by which the service knows the incident of a group. An open incident keeps its key. A new one of an imported integration gets
/// the key of Alertmanager and Grafana, the SHA-256 of @p alertmanagerKey, because that system may have opened it. Others get the group's
/// id, which is all that nodes of release 2 send. Call it in the transaction that has locked the group.
[[nodiscard]] Result<std::string> incidentKeyOf(Database &database, const std::string &groupId, const Integration &integration,
                                                const std::string &alertmanagerKey);

} // namespace mdash
