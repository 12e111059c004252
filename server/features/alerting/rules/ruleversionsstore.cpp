#include "features/alerting/rules/ruleversionsstore.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/rules/rulerows.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

// Deleted rules keep their permissions.
const DeclaredTables ruleVersionTables{
    {.name = u"alert_rule_version"_s, .copied = Copied::AfterEvents, .unhashed = {u"definition"_s}, .rows = u"WHERE t.deleted_at <> 0"_s}};

namespace {

constexpr qint64 ruleVersionsKept = 100;
constexpr Millis ruleTrashRetention = std::chrono::days(30);

/// In the order of ruleColumns, followed by three more.
const QString pastRuleColumns =
    u"rule_id, org_id, uid, folder_uid, folder_title, rule_group, group_index, interval_s, title, is_paused, version, provenance,"
    " dashboard_uid, panel_id, updated_at, definition, updated_by, deleted_at, deleted_by"_s;

const QString isRuleUidInUse = u"EXISTS (SELECT 1 FROM alert_rule r WHERE r.org_id = v.org_id AND r.uid = v.uid)"_s;

/// The same columns with an empty definition.
QString pastRuleOutline()
{
    return QString(pastRuleColumns).replace("definition"_L1, "'{}'"_L1);
}

QString selectLiveRules()
{
    return selectRuleRows(u", r.updated_by, 0, ''"_s);
}

QString copyRuleRows(const QString &select, const QString &column)
{
    return u"INSERT INTO alert_rule_version (%1) %2 WHERE r.org_id = ? AND r.%3"_s.arg(pastRuleColumns, select, column) +
           u" IN %1 {ifabsent rule_id}"_s;
}

PastRule readPastRule(const Row &row)
{
    constexpr int updatedByColumn = ruleColumns.size(), deletedAtColumn = updatedByColumn + 1, deletedByColumn = deletedAtColumn + 1;
    return {readRuleRow(row), row.text(updatedByColumn), fromEpochMillis(std::abs(row.integer(deletedAtColumn))),
            row.text(deletedByColumn)};
}

} // namespace

Result<void> RuleVersionsStore::keep(OrgId orgId, const SqlValues &uids)
{
    return writeByKeys(m_database, copyRuleRows(selectLiveRules(), u"uid"_s), {orgId}, uids);
}

Result<void> RuleVersionsStore::moveToTrash(OrgId orgId, const QString &column, const SqlValues &values, const QString &by)
{
    return writeByKeys(m_database, copyRuleRows(selectRuleRows(u", r.updated_by, DBNOW, ?"_s), column), {by, orgId}, values);
}

Result<std::vector<PastRule>> RuleVersionsStore::of(qint64 ruleId)
{
    return m_database.select(
        u"%1 WHERE r.id = ? UNION ALL SELECT %2 FROM alert_rule_version WHERE rule_id = ? ORDER BY %3 DESC LIMIT ?"_s.arg(
            selectLiveRules(), pastRuleColumns, QString::number(ruleColumns["version"] + 1)),
        {ruleId, ruleId, ruleVersionsKept}, readPastRule);
}

Result<std::vector<PastRule>> RuleVersionsStore::trash(OrgId orgId, const QString &uid)
{
    SqlValues values{orgId, qint64{ruleTrashRetention.count()}};
    if (!uid.isEmpty())
        values.emplace_back(uid);
    const QString sql = u"SELECT %1 FROM alert_rule_version v WHERE org_id = ? AND deleted_at > SCANNOW - ?%2 AND NOT %3"
                        " ORDER BY deleted_at DESC, rule_id DESC"_s;
    const QString ifRouted = u"CASE WHEN definition LIKE '%notification%' THEN definition ELSE '{}' END"_s;
    return m_database.select(uid.isEmpty() ? sql.arg(QString(pastRuleColumns).replace("definition"_L1, ifRouted), QString(), isRuleUidInUse)
                                           : sql.arg(pastRuleColumns, u" AND uid = ?"_s, isRuleUidInUse),
                             values, readPastRule);
}

Result<void> RuleVersionsStore::redefineInTrash(const AlertRule &deleted)
{
    TRY(m_database.execute(u"UPDATE alert_rule_version SET definition = ? WHERE rule_id = ? AND deleted_at > 0"_s,
                           {fromUtf8(definitionOf(deleted)), deleted.id}));
    return {};
}

Result<std::vector<AlertRule>> RuleVersionsStore::inTrash(const SqlValues &ruleIds)
{
    std::vector<AlertRule> rules;
    TRY(selectByKeys(m_database,
                     u"SELECT "_s + pastRuleColumns + u" FROM alert_rule_version WHERE deleted_at > 0 AND rule_id IN %1 ORDER BY rule_id"_s,
                     {}, ruleIds, [&](const Row &row) { rules.push_back(readRuleRow(row)); }));
    return rules;
}

Result<std::vector<PastRule>> RuleVersionsStore::deleted(OrgId orgId, Deleted which)
{
    // Uses two index ranges, because `<> 0` would read every version of every rule.
    const QString range = u"SELECT %1 FROM alert_rule_version v WHERE org_id = ? AND deleted_at %2 0%3"_s;
    const QString more = which == Deleted::All ? QString() : u" AND "_s + isRuleUidInUse;
    auto rules =
        m_database.select(range.arg(pastRuleOutline(), u">"_s, more) + u" UNION ALL "_s + range.arg(pastRuleOutline(), u"<"_s, more),
                          {orgId, orgId}, readPastRule);
    if (rules)
        std::ranges::sort(*rules, std::greater(), &PastRule::deletedAt);
    return rules;
}

Result<std::multimap<qint64, std::string>> RuleVersionsStore::alertsOfDeleted(OrgId orgId)
{
    std::multimap<qint64, std::string> hashes;
    const QString sql = u"SELECT v.rule_id, t.labels_hash FROM alert_rule_version v JOIN alert_transition t ON t.org_id = v.org_id"
                        " AND t.rule_uid = v.uid WHERE v.org_id = ? AND v.deleted_at <> 0 AND %1 GROUP BY v.rule_id, t.labels_hash"
                        " HAVING MAX(CASE WHEN t.from_state = 'Normal' THEN t.tick ELSE 0 END) <= MAX(ABS(v.deleted_at))"_s;
    TRY(m_database.forEach(sql.arg(isRuleUidInUse), {orgId}, [&](const Row &row) { hashes.emplace(row.integer(0), row.utf8(1)); }));
    return hashes;
}

Result<void> RuleVersionsStore::resume(OrgId orgId, std::span<const AlertRule> deleted)
{
    const SqlValues uids = keysOf(deleted, &AlertRule::uid);
    TRY(noteAffected(m_database, "alert-rule", ObjectChange::Restored, u"org_id = ? AND uid IN %1"_s, {orgId}, uids));
    TRY(writeByKeys(m_database,
                    u"UPDATE alert_rule_version SET deleted_at = 0, rule_id = (SELECT r.id FROM alert_rule r"
                    " WHERE r.org_id = alert_rule_version.org_id AND r.uid = alert_rule_version.uid) WHERE rule_id IN %1"_s,
                    {}, keysOf(deleted, &AlertRule::id)));
    return writeByKeys(m_database,
                       u"UPDATE alert_rule SET version = (SELECT COALESCE(MAX(v.version), 0) + 1 FROM alert_rule_version v"
                       " WHERE v.rule_id = alert_rule.id) WHERE org_id = ? AND uid IN %1"_s,
                       {orgId}, uids);
}

Result<void> RuleVersionsStore::purge(const AlertRule &deleted)
{
    TRY(m_database
            .execute(u"UPDATE alert_rule_version SET deleted_at = -deleted_at, definition = '{}' WHERE rule_id = ? AND deleted_at > 0"_s,
                     {deleted.id})
            .and_then([&](qint64 rows) {
                const QString earlier = u"DELETE FROM alert_rule_version WHERE rule_id = ? AND deleted_at = 0"_s;
                return rows > 0 ? m_database.execute(earlier, {deleted.id}) : Result<qint64>(0);
            }));
    return {};
}

Result<qint64> RuleVersionsStore::removeOld(qint64 limit, Millis historyRetention)
{
    const qint64 retention = std::max(ruleTrashRetention, historyRetention).count();
    std::map<qint64, qint64> lastToGo; // last version to delete, by rule
    TRY(m_database.forEach(
        u"SELECT v.rule_id, v.version FROM alert_rule_version v LEFT JOIN alert_rule r ON r.id = v.rule_id"
        " WHERE v.version <= r.version - ? OR (r.id IS NULL AND NOT EXISTS"
        " (SELECT 1 FROM alert_rule_version b WHERE b.rule_id = v.rule_id AND ABS(b.deleted_at) > SCANNOW - ?)) LIMIT ?"_s,
        {ruleVersionsKept, retention, limit}, [&](const Row &row) {
            qint64 &last = lastToGo[row.integer(0)];
            last = std::max(last, row.integer(1));
        }));
    qint64 rows = 0;
    for (const auto &[ruleId, last] : lastToGo) {
        auto gone = TRY(m_database.execute(u"DELETE FROM alert_rule_version WHERE rule_id = ? AND version <= ?"_s, {ruleId, last}));
        rows += gone;
    }
    return rows;
}

} // namespace mdash
