#pragma once

#include "features/alerting/routing/notificationconfig.h"
#include "features/alerting/states/alertinstance.h"
#include "platform/storage/database.h"

namespace mdash {

/// Finds firing alerts by their labels. The database leaves out most of those that cannot match. Results are ordered by rule and hash.
class FiringAlertsStore
{
public:
    explicit FiringAlertsStore(Database &database) : m_database(database) {}

    /// A superset of the alerts that match @p matchers and, unless it is empty, have @p fingerprint as their hash or fingerprint.
    [[nodiscard]] Result<std::vector<AlertInstance>> candidates(OrgId orgId, const std::vector<LabelMatcher> &matchers,
                                                                const std::string &fingerprint);
    /// The alerts that match the source of an inhibit rule. They have only their labels, from withRuleUid(), their hash and their value.
    [[nodiscard]] Result<std::vector<AlertInstance>> inhibiting(OrgId orgId, const NotificationConfig &config);

private:
    Database &m_database;
};

} // namespace mdash
