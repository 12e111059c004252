#pragma once

#include "features/alerting/rules/alertrule.h"
#include "platform/storage/database.h"

#include <map>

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
    /// What was deleted last comes first; without uids that a rule has again. An empty @p uid asks for all, without their definitions.
    [[nodiscard]] Result<std::vector<PastRule>> bin(OrgId orgId, const QString &uid);
    /// None if the rule has left the bin.
    [[nodiscard]] Result<std::optional<PastRule>> inBin(qint64 ruleId);
    /// Deleted rules, also permanently deleted ones, without their definitions; newest first.
    enum class Deleted { All, WithReusedUid };
    [[nodiscard]] Result<std::vector<PastRule>> deleted(OrgId orgId, Deleted which);
    /// By the id of a deleted rule whose uid is in use again: the label hashes of its alerts that no later rule has had.
    [[nodiscard]] Result<std::multimap<qint64, std::string>> alertsOfDeleted(OrgId orgId);
    /// The new rule @p ruleId goes on with the versions of @p deleted, which leaves the bin.
    Result<void> resume(const AlertRule &deleted, qint64 ruleId);
    /// Deletes a rule in the bin permanently. Its place is remembered, since its history stays.
    Result<void> purge(const AlertRule &deleted);
    /// Deletes about @p most versions that are kept no longer; answers how many. @p historyKeptFor: the longest time for which alerts
    /// and notifications of a rule are kept, if that is longer than its time in the bin.
    Result<qint64> removeOld(qint64 most, Millis historyKeptFor = {});

private:
    Database &m_database;
};

} // namespace mdash
