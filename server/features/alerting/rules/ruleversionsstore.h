#pragma once

#include "features/alerting/rules/alertrule.h"
#include "platform/storage/database.h"

namespace mdash {

/// A rule as it once was.
struct PastRule
{
    AlertRule rule;
    QString updatedBy;
    qint64 deletedAt = 0; // ms; 0: not in the bin
    QString deletedBy;
};

/// Rows of alert_rule_version: former versions of rules, and the bin.
class RuleVersionsStore
{
public:
    explicit RuleVersionsStore(Database &database) : m_database(database) {}

    /// Call before the rule's row changes.
    Result<void> keep(OrgId orgId, const QString &uid);
    /// Call before the rules go whose @p column has @p value.
    Result<void> putInBin(OrgId orgId, const QString &column, const QString &value, const QString &by);

    /// Newest first, beginning with the present one.
    [[nodiscard]] Result<std::vector<PastRule>> of(qint64 ruleId);
    /// What was deleted last comes first; one for each uid that no rule has again. An empty @p uid asks for all, without
    /// their definitions.
    [[nodiscard]] Result<std::vector<PastRule>> bin(OrgId orgId, const QString &uid);
    /// The new rule @p ruleId goes on with the versions of @p deleted, which leaves the bin.
    Result<void> resume(const AlertRule &deleted, qint64 ruleId);
    /// Takes a rule out of the bin for good.
    Result<void> purge(const AlertRule &deleted);
    /// Deletes about @p most versions that are kept no longer; answers how many.
    Result<qint64> removeOld(qint64 most);

private:
    Result<void> takeOutOfBin(const AlertRule &deleted);
    Database &m_database;
};

} // namespace mdash
