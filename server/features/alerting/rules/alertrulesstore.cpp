#include "features/alerting/rules/alertrulesstore.h"

#include "features/alerting/rules/alertchange.h"
#include "features/alerting/rules/alertruledefinition.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString selectRule =
    u"SELECT r.id, r.org_id, r.uid, r.folder_uid, COALESCE(f.title, ''), r.rule_group, r.group_index, r.interval_s, r.title, r.is_paused,"
    " r.version, r.provenance, r.dashboard_uid, r.panel_id, r.updated_at, r.definition"
    " FROM alert_rule r LEFT JOIN folder f ON f.org_id = r.org_id AND f.uid = r.folder_uid"_s;
const QString inOrder = u" ORDER BY r.org_id, r.folder_uid, r.rule_group, r.group_index, r.id"_s;

AlertRule readRule(const Row &row)
{
    AlertRule rule;
    rule.id = row.integer(0);
    rule.orgId = row.id<OrgId>(1);
    rule.uid = row.text(2);
    rule.folderUid = row.text(3);
    rule.folderTitle = row.text(4);
    rule.group = row.text(5);
    rule.groupIndex = static_cast<int>(row.integer(6));
    rule.interval = std::chrono::seconds(row.integer(7));
    rule.title = row.text(8);
    rule.isPaused = row.truth(9);
    rule.version = static_cast<int>(row.integer(10));
    rule.provenance = row.text(11);
    rule.dashboardUid = row.text(12);
    rule.panelId = row.integer(13);
    rule.updatedAt = row.integer(14);
    readDefinition(row.utf8(15), rule);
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
    return m_database.select(selectRule + conditions + inOrder, values, readRule);
}

Result<std::optional<AlertRule>> AlertRulesStore::selectOne(const QString &conditions, const SqlValues &values)
{
    return m_database.selectOne(selectRule + conditions, values, readRule);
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
    const std::pair<QString, QString> wanted[] = {
        {u"r.folder_uid"_s, filter.folderUid}, {u"r.rule_group"_s, filter.group}, {u"r.dashboard_uid"_s, filter.dashboardUid}};
    for (const auto &[column, value] : wanted) {
        if (value.isEmpty())
            continue;
        conditions += u" AND %1 = ?"_s.arg(column);
        values.emplace_back(value);
    }
    if (filter.panelId != 0) {
        conditions += u" AND r.panel_id = ?"_s;
        values.emplace_back(filter.panelId);
    }
    return select(conditions, values);
}

Result<std::optional<AlertRule>> AlertRulesStore::find(OrgId orgId, const QString &uid)
{
    return selectOne(u" WHERE r.org_id = ? AND r.uid = ?"_s, {orgId, uid});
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
    return m_database
        .execute(u"UPDATE alert_rule SET folder_uid = ?, rule_group = ?, group_index = ?, interval_s = ?, title = ?, is_paused = ?,"
                 " change_no = ?, provenance = ?, dashboard_uid = ?, panel_id = ?, definition = ?, updated_by = ?, version = version + 1,"
                 " updated_at = DBNOW WHERE org_id = ? AND uid = ?"_s,
                 valuesOf(rule, change, by))
        .map(anyRow);
}

Result<void> AlertRulesStore::releaseTitle(OrgId orgId, const QString &uid)
{
    // No title begins with a control character.
    return m_database.execute(u"UPDATE alert_rule SET title = ? WHERE org_id = ? AND uid = ?"_s, {QChar(u'\u0001') + uid, orgId, uid})
        .map([](qint64) {});
}

Result<bool> AlertRulesStore::remove(OrgId orgId, const QString &uid)
{
    return m_database.execute(u"DELETE FROM alert_rule WHERE org_id = ? AND uid = ?"_s, {orgId, uid}).map(anyRow);
}

Result<qint64> AlertRulesStore::countIn(OrgId orgId, const QString &folderUid)
{
    return m_database
        .selectOne(u"SELECT COUNT(*) FROM alert_rule WHERE org_id = ? AND folder_uid = ?"_s, {orgId, folderUid},
                   [](const Row &row) { return row.integer(0); })
        .map([](const std::optional<qint64> &count) { return count.value_or(0); });
}

Result<void> AlertRulesStore::removeIn(OrgId orgId, const QString &folderUid)
{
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
