#include "features/alerting/rules/alertrulesstore.h"

#include "base/try.h"
#include "features/alerting/routing/alertchange.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/rules/rulerows.h"
#include "features/alerting/rules/ruleversionsstore.h"
#include "features/alerting/states/uidcondition.h"
#include "features/dashboards/content/foldersstore.h"
#include "platform/storage/affectedobjects.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables alertRuleTables{{.name = u"alert_rule"_s,
                                      .copied = Copied::AfterEvents,
                                      .alerting = AlertingUse::Definitions,
                                      .audited = {{"alert-rule"_L1, "uid"_L1, "title"_L1}},
                                      .unhashed = {u"definition"_s},
                                      .isAwaitedInRestore = true}};

namespace {

const QString inOrder = u" ORDER BY r.org_id, r.folder_uid, r.rule_group, r.group_index, r.id"_s;

/// The values of the columns that both insert() and update() write.
ColumnValues valuesOf(const AlertRule &rule, qint64 change, const QString &by)
{
    return {
        {"folder_uid", rule.folderUid},
        {"rule_group", rule.group},
        {"group_index", rule.groupIndex},
        {"interval_s", static_cast<qint64>(rule.interval.count())},
        {"title", rule.title},
        {"is_paused", rule.isPaused},
        {"change_no", change},
        {"provenance", rule.provenance},
        {"dashboard_uid", rule.dashboardUid},
        {"panel_id", rule.panelId},
        {"definition", SqlValue::text(definitionOf(rule))},
        {"updated_by", by},
    };
}

ColumnValues newRowOf(const AlertRule &rule, qint64 change, const QString &by)
{
    return valuesOf(rule, change, by)
        .with({{"org_id", rule.orgId}, {"uid", rule.uid}, {"version", 1}, {"updated_at", SqlExpression("DBNOW")}});
}

Result<void> noteAffectedRules(Database &database, ObjectChange change, std::span<const AlertRule> rules)
{
    std::vector<NamedObject> objects;
    for (const AlertRule &rule : rules)
        objects.push_back({rule.uid, rule.title});
    return noteAffectedObjects(database, "alert-rule", change, objects);
}

std::pair<QString, SqlValues> conditionsOfRules(OrgId orgId, const AlertRulesStore::Filter &filter)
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
    if (!filter.amongUids.isEmpty())
        conditions += narrowToUids(u"r.uid"_s, filter.amongUids, values);
    if (filter.isOfPanel)
        conditions += u" AND r.dashboard_uid <> '' AND r.panel_id > 0"_s;
    if (filter.mayHaveOwnRoutes)
        conditions += u" AND (r.definition LIKE '%notification%' OR r.definition LIKE '%managed_route%')"_s;
    if (filter.mayRecord)
        conditions += u" AND r.definition LIKE '%record%'"_s;
    const auto isNeverEscaped = [](unsigned char c) { return std::isalnum(c) || c == '-' || c == '_'; };
    if (!filter.mayQuery.empty() && std::ranges::all_of(filter.mayQuery, isNeverEscaped)) {
        conditions += u" AND r.definition LIKE ?"_s;
        values.push_back(SqlValue::text("%\"" + filter.mayQuery + "\"%"));
    }
    return {conditions, values};
}

} // namespace

Result<std::vector<AlertRule>> AlertRulesStore::select(const QString &conditions, const SqlValues &values)
{
    static const QString columns = selectRuleRows(u", COALESCE(f.parent_uid, '')"_s);
    constexpr int parentUidColumn = ruleColumns.size();
    std::map<std::pair<OrgId, QString>, std::vector<std::size_t>> byParent; // indexes of the rules in subfolders
    std::vector<AlertRule> rules;
    TRY(m_database.forEach(columns + conditions + inOrder, values, [&](const Row &row) {
        AlertRule &rule = rules.emplace_back(readRuleRow(row));
        if (rule.folderUid != generalRuleFolder)
            rule.folderPath = {rule.folderTitle};
        if (const QString parentUid = row.text(parentUidColumn); !parentUid.isEmpty())
            byParent[{rule.orgId, parentUid}].push_back(rules.size() - 1);
    }));
    for (const auto &[parent, indexes] : byParent) {
        const auto above = TRY(FoldersStore(m_database).path(parent.first, parent.second));
        QStringList titles;
        for (const FolderEntry &folder : above)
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
    const auto [conditions, values] = conditionsOfRules(orgId, filter);
    return select(conditions, values);
}

Result<std::vector<SqlValues>> AlertRulesStore::pagesOf(OrgId orgId, const Filter &filter)
{
    constexpr std::size_t firstPageSize = 64, doublings = 4; // a reader may need only the first group
    const auto [conditions, values] = conditionsOfRules(orgId, filter);
    std::vector<SqlValues> pages;
    std::pair<std::string, std::string> previous;
    TRY(m_database.forEach(
        u"SELECT r.id, r.folder_uid, r.rule_group FROM alert_rule r"_s + conditions + inOrder, values, [&](const Row &row) {
            std::pair group(row.utf8(1), row.utf8(2));
            if (pages.empty() || (pages.back().size() >= firstPageSize << std::min(pages.size() - 1, doublings) && group != previous))
                pages.emplace_back();
            pages.back().emplace_back(row.integer(0));
            previous = std::move(group);
        }));
    return pages;
}

Result<std::vector<AlertRule>> AlertRulesStore::readPage(const SqlValues &ids)
{
    std::vector<AlertRule> rules;
    TRY(forKeyBatches({}, ids, [&](const QString &list, const SqlValues &values) {
        return select(u" WHERE r.id IN "_s + list, values).map([&](std::vector<AlertRule> found) {
            std::ranges::move(found, std::back_inserter(rules));
        });
    }));
    return rules;
}

Result<void> AlertRulesStore::forEachPage(OrgId orgId, const Filter &filter, const PageReader &read)
{
    if (!filter.uid.isEmpty() || !filter.dashboardUid.isEmpty())
        return list(orgId, filter).and_then(read);
    const auto pages = TRY(pagesOf(orgId, filter));
    for (const SqlValues &ids : pages)
        TRY(readPage(ids).and_then(read));
    return {};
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
    std::vector<AlertRule> rules;
    TRY(forKeyBatches({orgId}, keysOf(uids), [&](const QString &list, const SqlValues &values) {
        return select(u" WHERE r.org_id = ? AND r.uid IN "_s + list, values).map([&](std::vector<AlertRule> found) {
            std::ranges::move(found, std::back_inserter(rules));
        });
    }));
    return rules;
}

Result<qint64> AlertRulesStore::nextChange(Transaction &transaction, OrgId orgId)
{
    return nextAlertChange(m_database, transaction, AlertChange::Rules, orgId);
}

Result<qint64> AlertRulesStore::insert(const AlertRule &rule, qint64 change, const QString &by)
{
    TRY(noteAffectedRules(m_database, ObjectChange::Created, {&rule, 1}));
    const ColumnValues row = newRowOf(rule, change, by);
    return m_database.insert(row.insertInto(u"alert_rule"_s), row.values());
}

Result<void> AlertRulesStore::insertEach(std::span<const AlertRule> rules, qint64 change, const QString &by)
{
    TRY(noteAffectedRules(m_database, ObjectChange::Created, rules));
    std::vector<ColumnValues> rows;
    for (const AlertRule &rule : rules)
        rows.push_back(newRowOf(rule, change, by));
    TRY(insertRows(m_database, u"alert_rule"_s, rows));
    return m_database.noteGrowth(u"alert_rule"_s, std::ssize(rules));
}

/// An upsert by id gives each of many rows its own values, and uses up no ids.
Result<void> AlertRulesStore::updateEach(std::span<const AlertRule> rules, qint64 change, const QString &by)
{
    if (rules.empty())
        return {};
    const OrgId orgId = rules.front().orgId;
    const SqlValues uids = keysOf(rules, &AlertRule::uid);
    TRY(noteAffectedRules(m_database, ObjectChange::Changed, rules));
    TRY(RuleVersionsStore(m_database).keep(orgId, uids));
    QHash<QString, const AlertRule *> byUid;
    for (const AlertRule &rule : rules)
        byUid.insert(rule.uid, &rule);
    std::vector<ColumnValues> rows;
    const auto read = [&](const Row &row) {
        if (const AlertRule *rule = byUid.take(row.text(1))) {
            const ColumnValues stored{{"id", row.integer(0)},
                                      {"org_id", orgId},
                                      {"uid", rule->uid},
                                      {"version", row.integer(2) + 1},
                                      {"updated_at", row.integer(3)}};
            rows.push_back(stored.with(valuesOf(*rule, change, by)));
        }
    };
    TRY(selectByKeys(m_database, u"SELECT id, uid, version, DBNOW FROM alert_rule WHERE org_id = ? AND uid IN %1"_s, {orgId}, uids, read));
    return writeRows(m_database, valuesOfRows(rows), [&](const Dialect &dialect, qsizetype count) {
        return withOwnIds(rows.front().upsertInto(dialect, u"alert_rule"_s, {.updatesExisting = true}, count));
    });
}

Result<void> AlertRulesStore::removeBy(OrgId orgId, const QString &column, const SqlValues &values, const QString &by)
{
    const QString condition = u"org_id = ? AND "_s + column + u" IN %1"_s;
    TRY(noteAffected(m_database, "alert-rule", ObjectChange::Deleted, condition, {orgId}, values));
    TRY(RuleVersionsStore(m_database).moveToTrash(orgId, column, values, by));
    return writeByKeys(m_database, u"DELETE FROM alert_rule WHERE "_s + condition, {orgId}, values);
}

Result<void> AlertRulesStore::remove(OrgId orgId, const QStringList &uids, const QString &by)
{
    return removeBy(orgId, u"uid"_s, keysOf(uids), by);
}

Result<qint64> AlertRulesStore::countIn(OrgId orgId, const SqlValues &folderUids, Counted counted)
{
    const QString which = counted == Counted::All ? QString() : u" AND provenance <> '%1'"_s.arg(dashboardProvenance);
    return countByKeys(m_database, u"SELECT COUNT(*) FROM alert_rule WHERE org_id = ? AND folder_uid IN %1"_s + which, {orgId}, folderUids);
}

Result<bool> AlertRulesStore::hasSubfolders(OrgId orgId, const QString &folderUid)
{
    return m_database
        .selectOne(u"SELECT 1 FROM folder WHERE org_id = ? AND parent_uid = ? LIMIT 1"_s, {orgId, folderUid},
                   [](const Row &) { return true; })
        .map([](const std::optional<bool> &row) { return row.has_value(); });
}

Result<void> AlertRulesStore::removeIn(OrgId orgId, const SqlValues &folderUids, const QString &by)
{
    return removeBy(orgId, u"folder_uid"_s, folderUids, by);
}

Result<void> AlertRulesStore::moveFolder(OrgId orgId, const QString &previousUid, const QString &uid, qint64 change)
{
    TRY(noteAffected(m_database, "alert-rule", ObjectChange::Changed, u"org_id = ? AND folder_uid = ?"_s, {orgId, previousUid}));
    TRY(m_database.execute(u"UPDATE alert_rule SET folder_uid = ?, change_no = ? WHERE org_id = ? AND folder_uid = ?"_s,
                           {uid, change, orgId, previousUid}));
    return {};
}

Result<std::vector<std::pair<OrgId, QString>>> AlertRulesStore::fromFiles()
{
    return m_database.select(u"SELECT org_id, uid FROM alert_rule WHERE provenance = 'file' ORDER BY org_id, uid"_s, {},
                             [](const Row &row) { return std::pair(row.id<OrgId>(0), row.text(1)); });
}

Result<void> AlertRulesStore::release(OrgId orgId, const QString &uid, qint64 change)
{
    TRY(noteAffected(m_database, "alert-rule", ObjectChange::Changed, u"org_id = ? AND uid = ?"_s, {orgId, uid}));
    TRY(m_database.execute(u"UPDATE alert_rule SET provenance = '', change_no = ? WHERE org_id = ? AND uid = ?"_s, {change, orgId, uid}));
    return {};
}

} // namespace mdash
