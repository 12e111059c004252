#include "features/alerting/rules/ruleversionsstore.h"

#include "features/alerting/rules/rulerows.h"

#include <map>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 ruleVersionsKept = 100, ruleBinMs = qint64{30} * 24 * 3'600'000;

const QString pastRuleColumns =
    u"rule_id, org_id, uid, folder_uid, folder_title, rule_group, group_index, interval_s, title, is_paused, version, provenance,"
    " dashboard_uid, panel_id, updated_at, definition, updated_by, deleted_at, deleted_by"_s;

QString selectLivingRules()
{
    return selectRuleRows(u", r.updated_by, 0, ''"_s);
}

QString copyRuleRows(const QString &select, const QString &column)
{
    return u"INSERT INTO alert_rule_version (%1) %2 WHERE r.org_id = ? AND r.%3 = ? {ifabsent rule_id}"_s.arg(pastRuleColumns, select,
                                                                                                              column);
}

PastRule readPastRule(const Row &row)
{
    return {readRuleRow(row), row.text(16), row.integer(17), row.text(18)};
}

} // namespace

Result<void> RuleVersionsStore::keep(OrgId orgId, const QString &uid)
{
    return m_database.execute(copyRuleRows(selectLivingRules(), u"uid"_s), {orgId, uid}).map([](qint64) {});
}

Result<void> RuleVersionsStore::putInBin(OrgId orgId, const QString &column, const QString &value, const QString &by)
{
    return m_database.execute(copyRuleRows(selectRuleRows(u", r.updated_by, DBNOW, ?"_s), column), {by, orgId, value}).map([](qint64) {});
}

Result<std::vector<PastRule>> RuleVersionsStore::of(qint64 ruleId)
{
    return m_database.select(
        u"%1 WHERE r.id = ? UNION ALL SELECT %2 FROM alert_rule_version WHERE rule_id = ? ORDER BY 11 DESC LIMIT ?"_s.arg(
            selectLivingRules(), pastRuleColumns),
        {ruleId, ruleId, ruleVersionsKept}, readPastRule);
}

Result<std::vector<PastRule>> RuleVersionsStore::bin(OrgId orgId, const QString &uid)
{
    SqlValues values{orgId, ruleBinMs};
    QString columns = pastRuleColumns;
    if (uid.isEmpty())
        columns.replace("definition"_L1, "'{}'"_L1);
    else
        values.emplace_back(uid);
    const QString sql = u"SELECT %1 FROM alert_rule_version v WHERE org_id = ? AND deleted_at > SCANNOW - ?%2"
                        " AND NOT EXISTS (SELECT 1 FROM alert_rule r WHERE r.org_id = v.org_id AND r.uid = v.uid)"
                        " ORDER BY deleted_at DESC, rule_id DESC"_s.arg(columns, uid.isEmpty() ? QString() : u" AND uid = ?"_s);
    std::vector<PastRule> rules;
    std::set<QString> uids;
    const auto done = m_database.forEach(sql, values, [&](const Row &row) {
        if (uids.insert(row.text(2)).second)
            rules.push_back(readPastRule(row));
    });
    return done.map([&] { return std::move(rules); });
}

/// Earlier rules of the same uid too, which would else come to light.
Result<void> RuleVersionsStore::takeOutOfBin(const AlertRule &deleted)
{
    return m_database
        .execute(u"UPDATE alert_rule_version SET deleted_at = 0 WHERE org_id = ? AND deleted_at > 0 AND uid = ?"_s,
                 {deleted.orgId, deleted.uid})
        .map([](qint64) {});
}

Result<void> RuleVersionsStore::resume(const AlertRule &deleted, qint64 ruleId)
{
    return m_database.execute(u"UPDATE alert_rule_version SET rule_id = ? WHERE rule_id = ?"_s, {ruleId, deleted.id})
        .and_then([&](qint64) {
            return m_database.execute(u"UPDATE alert_rule SET version = ? WHERE id = ?"_s, {deleted.version + 1, ruleId});
        })
        .and_then([&](qint64) { return takeOutOfBin(deleted); });
}

Result<void> RuleVersionsStore::purge(const AlertRule &deleted)
{
    return takeOutOfBin(deleted)
        .and_then([&] { return m_database.execute(u"DELETE FROM alert_rule_version WHERE rule_id = ?"_s, {deleted.id}); })
        .map([](qint64) {});
}

Result<qint64> RuleVersionsStore::removeOld(qint64 most)
{
    std::map<qint64, qint64> lastToGo; // version, by rule
    const auto found =
        m_database.forEach(u"SELECT v.rule_id, v.version FROM alert_rule_version v LEFT JOIN alert_rule r ON r.id = v.rule_id"
                           " WHERE v.version <= r.version - ? OR (r.id IS NULL AND NOT EXISTS"
                           " (SELECT 1 FROM alert_rule_version b WHERE b.rule_id = v.rule_id AND b.deleted_at > SCANNOW - ?)) LIMIT ?"_s,
                           {ruleVersionsKept, ruleBinMs, most}, [&](const Row &row) {
                               qint64 &last = lastToGo[row.integer(0)];
                               last = std::max(last, row.integer(1));
                           });
    if (!found)
        return tl::unexpected(found.error());
    qint64 rows = 0;
    for (const auto &[ruleId, last] : lastToGo) {
        auto gone = m_database.execute(u"DELETE FROM alert_rule_version WHERE rule_id = ? AND version <= ?"_s, {ruleId, last});
        if (!gone)
            return gone;
        rows += *gone;
    }
    return rows;
}

} // namespace mdash
