#pragma once

#include "features/alerting/routing/notificationconfig.h"
#include "platform/storage/database.h"

namespace mdash {

/// Whether the service behind this integration type opens and closes incidents by key.
[[nodiscard]] bool hasIncidents(std::string_view type);

/// The key that identifies a group's incident at the service. An open incident keeps its key. A new incident of an imported integration
/// gets the key that Alertmanager and Grafana use, the SHA-256 of @p alertmanagerKey, because the old system may have opened it. All others
/// get the group id, which is what nodes of release 2 always send. Call in the transaction that has locked the group.
[[nodiscard]] Result<std::string> incidentKeyOf(Database &database, const std::string &groupId, const Integration &integration,
                                                const std::string &alertmanagerKey);

} // namespace mdash
