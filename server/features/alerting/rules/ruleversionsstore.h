#pragma once

#include "features/alerting/rules/alertrule.h"
#include "platform/storage/database.h"

#include <map>
#include <span>

namespace mdash {

/// An earlier or deleted version of a rule.
struct PastRule
{
    AlertRule rule;
    QString updatedBy;
    TimePoint deletedAt{}; // zero: not in the trash
    QString deletedBy;
};

/// Rows of alert_rule_version: earlier versions of rules, and the trash.
class RuleVersionsStore
{
public:
    explicit RuleVersionsStore(Database &database) : m_database(database) {}

    /// Call before the rules' rows change.
    Result<void> keep(OrgId orgId, const SqlValues &uids);
    /// Call before deleting the rules whose @p column has one of @p values.
    Result<void> moveToTrash(OrgId orgId, const QString &column, const SqlValues &values, const QString &by);

    /// Newest first, starting with the current version.
    [[nodiscard]] Result<std::vector<PastRule>> of(qint64 ruleId);
    /// Most recently deleted first. Omits UIDs that are in use again. An empty @p uid returns all rules, and only those with
    /// notification settings have their definition.
    [[nodiscard]] Result<std::vector<PastRule>> trash(OrgId orgId, const QString &uid);
    Result<void> redefineInTrash(const AlertRule &deleted);
    /// Those of the rules that are still in the trash.
    [[nodiscard]] Result<std::vector<AlertRule>> inTrash(const SqlValues &ruleIds);
    /// Deleted rules, also permanently deleted ones, without their definitions; newest first.
    enum class Deleted { All, WithReusedUid };
    [[nodiscard]] Result<std::vector<PastRule>> deleted(OrgId orgId, Deleted which);
    /// For each deleted rule whose UID is in use again, by id: the label hashes of its alerts that no later rule has had.
    [[nodiscard]] Result<std::multimap<qint64, std::string>> alertsOfDeleted(OrgId orgId);
    /// The new rules with their UIDs continue the version histories of @p deleted, which are removed from the trash.
    Result<void> resume(OrgId orgId, std::span<const AlertRule> deleted);
    /// Permanently deletes a rule in the trash. Its location is kept, because its history remains.
    Result<void> purge(const AlertRule &deleted);
    /// Deletes expired versions, roughly up to the given number, and returns how many. @p historyRetention is the longest time for which a
    /// rule's alerts and notifications are kept, if that exceeds its time in the trash.
    Result<qint64> removeOld(qint64 limit, Millis historyRetention = {});

private:
    Database &m_database;
};

} // namespace mdash
