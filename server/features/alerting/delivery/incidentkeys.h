#pragma once

#include "features/alerting/routing/notificationconfig.h"
#include "platform/storage/database.h"

namespace mdash {

/// The key that identifies a group's incident at the service. An open incident keeps its key. A new one gets the group id, or the key that
/// Alertmanager and Grafana use, the SHA-256 of their group key, so that an incident of the old system can be closed.
class IncidentKeys
{
public:
    /// Use in the transaction that has locked the groups.
    IncidentKeys(Database &database, SqlValues groupIds) : m_database(database), m_groupIds(std::move(groupIds)) {}

    [[nodiscard]] Result<std::string> of(const std::string &groupId, const Integration &integration, const std::string &alertmanagerKey);

private:
    struct OpenIncident
    {
        std::string key; // empty if its last notification stored none
        bool isShadowed = false;
    };
    using OpenIncidents = std::map<std::string, OpenIncident>; // by group
    [[nodiscard]] Result<OpenIncidents> readOpen(const QString &integrationUid);

    Database &m_database;
    const SqlValues m_groupIds;
    std::map<QString, OpenIncidents> m_open; // by integration
};

} // namespace mdash
