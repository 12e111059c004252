#include "features/alerting/rules/alertrulesstore.h"

#include "features/alerting/routing/alertchange.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/rules/rulerows.h"
#include "features/alerting/rules/ruleversionsstore.h"
#include "features/compatibility/compatibilitystore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString inOrder = u" ORDER BY r.org_id, r.folder_uid, r.rule_group, r.group_index, r.id"_s;

QString selectLiveRules()
{
    return selectRuleRows(u", "_s + CompatibilityStore::column);
}

AlertRule readLiveRule(const Row &row)
{
    AlertRule rule = readRuleRow(row);
    rule.behaviour = CompatibilityStore::behaviourIn(row, 16);
    return rule;
}

/// Of the columns that insert() and update() write alike.
SqlValues valuesOf(const AlertRule &rule, qint64 change, const QString &by)
{
    return {rule.folderUid,
            rule.group,
            rule.groupIndex,
            static_cast<qint64>(rule.interval.count()),
            rule.title,
            rule.isPaused,
            change,
            rule.provenance,
            rule.dashboardUid,
            rule.panelId,
            SqlValue::text(definitionOf(rule)),
            by,
            rule.orgId,
            rule.uid};
}

} // namespace

Result<std::vector<AlertRule>> AlertRulesStore::select(const QString &conditions, const SqlValues &values)
{
    return m_database.select(selectLiveRules() + conditions + inOrder, values, readLiveRule);
}

Result<std::optional<AlertRule>> AlertRulesStore::selectOne(const QString &conditions, const SqlValues &values)
{
    return m_database.selectOne(selectLiveRules() + conditions, values, readLiveRule);
}

Result<qint64> AlertRulesStore::lastChange()
{
    return lastAlertChange(m_database, AlertChange::Rules);
}

Result<std::vector<AlertRule>> AlertRulesStore::all()
{
    return select({}, {});
}

Result<std::vector<AlertRule>> AlertRulesStore::list(OrgId orgId, const Filter &filter)
{
    QString conditions = u" WHERE r.org_id = ?"_s;
    SqlValues values{orgId};
    const std::pair<QString, QString> wanted[] = {{u"r.folder_uid"_s, filter.folderUid},
                                                  {u"r.rule_group"_s, filter.group},
                                                  {u"r.dashboard_uid"_s, filter.dashboardUid},
                                                  {u"r.uid"_s, filter.uid}};
    for (const auto &[column, value] : wanted) {
        if (value.isEmpty())
            continue;
        conditions += u" AND %1 = ?"_s.arg(column);
        values.emplace_back(value);
    }
    const std::pair<QString, qint64> numbers[] = {
        {u" AND r.panel_id = ?"_s, filter.panelId}, {u" AND r.id = ?"_s, filter.id}, {u" AND r.change_no > ?"_s, filter.changedAfter}};
    for (const auto &[condition, value] : numbers) {
        if (value == 0)
            continue;
        conditions += condition;
        values.emplace_back(value);
    }
    if (filter.isOfPanel)
        conditions += u" AND r.dashboard_uid <> '' AND r.panel_id > 0"_s;
    if (filter.mayHaveOwnRoutes)
        conditions += u" AND r.definition LIKE '%notification%'"_s;
    return select(conditions, values);
}

Result<std::vector<qint64>> AlertRulesStore::ids(OrgId orgId)
{
    return m_database.select(u"SELECT id FROM alert_rule WHERE org_id = ?"_s, {orgId}, [](const Row &row) { return row.integer(0); });
}

Result<std::optional<AlertRule>> AlertRulesStore::find(OrgId orgId, const QString &uid)
{
    return selectOne(u" WHERE r.org_id = ? AND r.uid = ?"_s, {orgId, uid});
}

Result<std::vector<AlertRule>> AlertRulesStore::findEach(OrgId orgId, const QStringList &uids)
{
    constexpr qsizetype atOnce = 50;
    const QString sql = selectLiveRules() + u" WHERE r.org_id = ? AND r.uid IN (?%1)"_s.arg(u", ?"_s.repeated(atOnce - 1));
    std::vector<AlertRule> rules;
    for (qsizetype first = 0; first < uids.size(); first += atOnce) {
        SqlValues values{orgId};
        for (qsizetype i = first; i < first + atOnce; ++i)
            values.emplace_back(uids.value(i, uids.last()));
        if (const auto done = m_database.forEach(sql, values, [&](const Row &row) { rules.push_back(readLiveRule(row)); }); !done)
            return tl::unexpected(done.error());
    }
    return rules;
}

Result<std::optional<AlertRule>> AlertRulesStore::findByTitle(OrgId orgId, const QString &folderUid, const QString &title)
{
    return selectOne(u" WHERE r.org_id = ? AND r.folder_uid = ? AND r.title = ?"_s, {orgId, folderUid, title});
}

Result<qint64> AlertRulesStore::nextChange(Transaction &transaction, OrgId orgId)
{
    return nextAlertChange(m_database, transaction, AlertChange::Rules, orgId);
}

Result<qint64> AlertRulesStore::insert(const AlertRule &rule, qint64 change, const QString &by)
{
    return m_database.insert(
        u"INSERT INTO alert_rule (folder_uid, rule_group, group_index, interval_s, title, is_paused, change_no, provenance,"
        " dashboard_uid, panel_id, definition, updated_by, org_id, uid, version, updated_at)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 1, DBNOW)"_s,
        valuesOf(rule, change, by));
}

Result<bool> AlertRulesStore::update(const AlertRule &rule, qint64 change, const QString &by)
{
    if (const auto kept = RuleVersionsStore(m_database).keep(rule.orgId, rule.uid); !kept)
        return tl::unexpected(kept.error());
    return m_database
        .execute(u"UPDATE alert_rule SET folder_uid = ?, rule_group = ?, group_index = ?, interval_s = ?, title = ?, is_paused = ?,"
                 " change_no = ?, provenance = ?, dashboard_uid = ?, panel_id = ?, definition = ?, updated_by = ?, version = version + 1,"
                 " updated_at = DBNOW WHERE org_id = ? AND uid = ?"_s,
                 valuesOf(rule, change, by))
        .map(anyRow);
}

Result<void> AlertRulesStore::releaseTitle(OrgId orgId, const QString &uid)
{
    if (auto kept = RuleVersionsStore(m_database).keep(orgId, uid); !kept)
        return kept;
    // No title begins with a control character.
    return m_database.execute(u"UPDATE alert_rule SET title = ? WHERE org_id = ? AND uid = ?"_s, {QChar(u'\u0001') + uid, orgId, uid})
        .map([](qint64) {});
}

Result<bool> AlertRulesStore::remove(OrgId orgId, const QString &uid, const QString &by)
{
    if (const auto kept = RuleVersionsStore(m_database).putInBin(orgId, u"uid"_s, uid, by); !kept)
        return tl::unexpected(kept.error());
    return m_database.execute(u"DELETE FROM alert_rule WHERE org_id = ? AND uid = ?"_s, {orgId, uid}).map(anyRow);
}

Result<qint64> AlertRulesStore::countIn(OrgId orgId, const QString &folderUid, Counted counted)
{
    const QString which = counted == Counted::All ? QString() : u" AND provenance <> '%1'"_s.arg(dashboardProvenance);
    return m_database
        .selectOne(u"SELECT COUNT(*) FROM alert_rule WHERE org_id = ? AND folder_uid = ?"_s + which, {orgId, folderUid},
                   [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &count) { return count.value_or(0); });
}

Result<void> AlertRulesStore::removeIn(OrgId orgId, const QString &folderUid, const QString &by)
{
    if (auto kept = RuleVersionsStore(m_database).putInBin(orgId, u"folder_uid"_s, folderUid, by); !kept)
        return kept;
    return m_database.execute(u"DELETE FROM alert_rule WHERE org_id = ? AND folder_uid = ?"_s, {orgId, folderUid}).map([](qint64) {});
}

Result<void> AlertRulesStore::moveFolder(OrgId orgId, const QString &formerUid, const QString &uid, qint64 change)
{
    return m_database
        .execute(u"UPDATE alert_rule SET folder_uid = ?, change_no = ? WHERE org_id = ? AND folder_uid = ?"_s,
                 {uid, change, orgId, formerUid})
        .map([](qint64) {});
}

Result<std::vector<std::pair<OrgId, QString>>> AlertRulesStore::fromFiles()
{
    return m_database.select(u"SELECT org_id, uid FROM alert_rule WHERE provenance = 'file' ORDER BY org_id, uid"_s, {},
                             [](const Row &row) { return std::pair(row.id<OrgId>(0), row.text(1)); });
}

Result<void> AlertRulesStore::release(OrgId orgId, const QString &uid, qint64 change)
{
    return m_database.execute(u"UPDATE alert_rule SET provenance = '', change_no = ? WHERE org_id = ? AND uid = ?"_s, {change, orgId, uid})
        .map([](qint64) {});
}

} // namespace mdash
