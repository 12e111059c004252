#include "features/alerting/rules/alertrulesstore.h"

#include "features/alerting/routing/alertchange.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/rules/rulerows.h"
#include "features/alerting/rules/ruleversionsstore.h"
#include "features/compatibility/compatibilitystore.h"
#include "features/content/foldersstore.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString inOrder = u" ORDER BY r.org_id, r.folder_uid, r.rule_group, r.group_index, r.id"_s;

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
    static const QString columns = selectRuleRows(u", COALESCE(f.parent_uid, ''), "_s + CompatibilityStore::column);
    std::map<std::pair<OrgId, QString>, std::vector<std::size_t>> byParent; // indexes of the rules in subfolders
    std::vector<AlertRule> rules;
    const auto read = m_database.forEach(columns + conditions + inOrder, values, [&](const Row &row) {
        AlertRule &rule = rules.emplace_back(readRuleRow(row));
        rule.behaviour = CompatibilityStore::behaviourIn(row, 17);
        if (rule.folderUid != generalRuleFolder)
            rule.folderPath = {rule.folderTitle};
        if (const QString parentUid = row.text(16); !parentUid.isEmpty())
            byParent[{rule.orgId, parentUid}].push_back(rules.size() - 1);
    });
    if (!read)
        return tl::unexpected(read.error());
    for (const auto &[parent, indexes] : byParent) {
        const auto above = FoldersStore(m_database).path(parent.first, parent.second);
        if (!above)
            return tl::unexpected(above.error());
        QStringList titles;
        for (const FolderEntry &folder : *above)
            titles.append(folder.title);
        for (const std::size_t index : indexes)
            rules[index].folderPath = titles + rules[index].folderPath;
    }
    return rules;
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
    return select(u" WHERE r.org_id = ? AND r.uid = ?"_s, {orgId, uid}).map([](std::vector<AlertRule> found) {
        return found.empty() ? std::nullopt : std::optional(std::move(found.front()));
    });
}

Result<std::vector<AlertRule>> AlertRulesStore::findEach(OrgId orgId, const QStringList &uids)
{
    constexpr qsizetype atOnce = 50;
    const QString conditions = u" WHERE r.org_id = ? AND r.uid IN (?%1)"_s.arg(u", ?"_s.repeated(atOnce - 1));
    std::vector<AlertRule> rules;
    for (qsizetype first = 0; first < uids.size(); first += atOnce) {
        SqlValues values{orgId};
        for (qsizetype i = first; i < first + atOnce; ++i)
            values.emplace_back(uids.value(i, uids.last()));
        auto found = select(conditions, values);
        if (!found)
            return found;
        std::ranges::move(*found, std::back_inserter(rules));
    }
    return rules;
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

Result<bool> AlertRulesStore::hasSubfolders(OrgId orgId, const QString &folderUid)
{
    return m_database
        .selectOne(u"SELECT 1 FROM folder WHERE org_id = ? AND parent_uid = ? LIMIT 1"_s, {orgId, folderUid},
                   [](const Row &) { return true; })
        .map([](const std::optional<bool> &row) { return row.has_value(); });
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
