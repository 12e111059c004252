#pragma once

#include "features/alerting/routing/notificationconfig.h"
#include "features/alerting/states/alertinstance.h"
#include "platform/storage/database.h"

namespace mdash {

/// Marks the rows of alerts that can inhibit nothing, so that a flush need not read them. A mark names the sources of the inhibit rules,
/// so it is void as soon as those change, and a row without one is simply read.
class InhibitionMarks
{
public:
    explicit InhibitionMarks(const NotificationConfig &config);

    [[nodiscard]] qint64 ruledOut() const { return m_ruledOut; }
    /// The value of `ruled_out_hash`: ruledOut() or 0.
    [[nodiscard]] qint64 of(const AlertInstance &instance) const;

private:
    const std::vector<InhibitRule> &m_rules;
    qint64 m_ruledOut;
};

/// Finds firing alerts by their labels. The database leaves out most of those that cannot match. Results are ordered by rule and hash.
class FiringAlertsStore
{
public:
    explicit FiringAlertsStore(Database &database) : m_database(database) {}

    /// A superset of the alerts that match @p matchers and, unless it is empty, have @p fingerprint as their hash or fingerprint.
    [[nodiscard]] Result<std::vector<AlertInstance>> candidates(OrgId orgId, const std::vector<LabelMatcher> &matchers,
                                                                const std::string &fingerprint);
    /// The alerts that match the source of an inhibit rule. They have only their labels, from withRuleUid(), rule, hash and value.
    [[nodiscard]] Result<std::vector<AlertInstance>> inhibiting(OrgId orgId, const NotificationConfig &config);

private:
    Database &m_database;
};

} // namespace mdash
