#pragma once

#include "features/alerting/evaluation/alertstateupdate.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/maintenance/problems/problemlist.h"

namespace mdash {

/// Brings the alerts of the cluster's own @p problems to the time @p now. Unless the rounds were @p uninterrupted, waits begin again. Pure.
[[nodiscard]] AlertStateUpdate advanceClusterAlerts(AlertInstances alerts, const std::vector<JudgedProblem> &problems, TimePoint now,
                                                    bool uninterrupted);

/// Stores those alerts. Every node does so in its round, one at a time, so no lease has to pass on when a node fails.
class ClusterAlerts
{
public:
    ClusterAlerts(Database &database, NotificationConfigStore &configs) : m_database(database), m_configs(configs) {}

    /// The organisation of the chosen contact point, and those of earlier ones whose alerts must still be resolved.
    [[nodiscard]] Result<std::vector<OrgId>> organisations();
    /// Does nothing if another node is storing, or has stored problems that were read after @p readAt.
    Result<void> store(OrgId orgId, const std::vector<JudgedProblem> &problems, TimePoint readAt);

private:
    Result<void> write(OrgId orgId, const QString &receiver, AlertStateUpdate update, TimePoint now);

    Database &m_database;
    NotificationConfigStore &m_configs;
};

} // namespace mdash
