#include "base/epochtime.h"
#include "features/alerting/legacy/panelalertrules.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/ruleversionsstore.h"
#include "features/dashboards/content/contentstore.h"
#include "features/dashboards/content/dashboardsstore.h"
#include "support/testdatabase.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

const OrgId org{7};

AlertRule ruleNamed(const QString &title, const QString &group = u"g"_s, int position = 1)
{
    AlertRule rule;
    rule.orgId = org;
    rule.uid = u"uid-"_s + title;
    rule.folderUid = u"f1"_s;
    rule.group = group;
    rule.groupIndex = position;
    rule.title = title;
    rule.condition = "C";
    rule.data = {{"A", "prometheus", "", std::chrono::seconds(600), std::chrono::seconds(0), R"({"refId":"A","expr":"up == 0"})"}};
    return rule;
}

/// Runs @p work as the services do.
template<class Work>
auto changing(Database &database, AlertRulesStore &store, Work work)
{
    return database.transact([&](Transaction &transaction) { return store.nextChange(transaction, org).and_then(work); });
}

void insert(Database &database, AlertRulesStore &store, const std::vector<AlertRule> &rules)
{
    for (const AlertRule &rule : rules)
        QVERIFY(changing(database, store, [&](qint64 change) { return store.insert(rule, change, u"ada"_s); }));
}

QStringList titlesOf(const std::vector<AlertRule> &rules)
{
    QStringList titles;
    for (const AlertRule &rule : rules)
        titles.append(rule.title);
    return titles;
}

} // namespace

class tst_AlertRulesStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void rules_roundTrip()
    {
        TEST_DATABASE(database);
        QVERIFY(database->execute(
            u"INSERT INTO folder (org_id, uid, parent_uid, title, description, version, changed_seq, created_at, created_by,"
            " updated_at, updated_by) VALUES (7, 'f1', '', 'Übersicht', '', 1, 1, 0, 0, 0, 0)"_s));
        AlertRulesStore store(database);
        AlertRule rule = ruleNamed(u"disk is full"_s);
        rule.interval = std::chrono::seconds(30);
        rule.pendingFor = Millis(90'000);
        rule.keepFiringFor = Millis(60'000);
        rule.noDataState = NoDataState::KeepLast;
        rule.execErrState = ExecErrState::Ok;
        rule.labels = {{"severity", "high"}, {"quoted", "a \"b\" ü"}};
        rule.annotations = {{"summary", "{{ $values.B.Value }}"}};
        rule.isPaused = true;
        rule.provenance = u"file"_s;
        rule.dashboardUid = u"dash"_s;
        rule.panelId = 4;
        rule.otherSettings = R"({"record":{"metric":"m"}})";
        insert(database, store, {rule});
        const auto all = store.all();
        QVERIFY(all);
        QCOMPARE(all->size(), 1u);
        const AlertRule &found = all->front();
        QVERIFY(found.id > 0 && epochMillisOf(found.updatedAt) > 1'600'000'000'000);
        QCOMPARE(found.folderTitle, u"Übersicht"_s);
        QCOMPARE(std::tie(found.uid, found.folderUid, found.group, found.title, found.condition, found.provenance, found.dashboardUid),
                 std::tie(rule.uid, rule.folderUid, rule.group, rule.title, rule.condition, rule.provenance, rule.dashboardUid));
        QCOMPARE(std::tie(found.interval, found.pendingFor, found.keepFiringFor, found.noDataState, found.execErrState, found.panelId),
                 std::tie(rule.interval, rule.pendingFor, rule.keepFiringFor, rule.noDataState, rule.execErrState, rule.panelId));
        QCOMPARE(std::tie(found.labels, found.annotations, found.isPaused, found.otherSettings, found.version),
                 std::tie(rule.labels, rule.annotations, rule.isPaused, rule.otherSettings, rule.version));
        QCOMPARE(found.data.size(), 1u);
        QCOMPARE(std::tie(found.data[0].refId, found.data[0].datasourceUid, found.data[0].from, found.data[0].model),
                 std::tie(rule.data[0].refId, rule.data[0].datasourceUid, rule.data[0].from, rule.data[0].model));
    }

    void order_isByGroupAndPosition()
    {
        TEST_DATABASE(database);
        AlertRulesStore store(database);
        insert(database, store, {ruleNamed(u"b2"_s, u"b"_s, 2), ruleNamed(u"a1"_s, u"a"_s), ruleNamed(u"b1"_s, u"b"_s, 1)});
        QCOMPARE(titlesOf(*store.all()), QStringList({u"a1"_s, u"b1"_s, u"b2"_s}));
        QCOMPARE(titlesOf(*store.list(org, {.folderUid = u"f1"_s, .group = u"b"_s})), QStringList({u"b1"_s, u"b2"_s}));
        QVERIFY(store.list(OrgId{8}, {})->empty());
    }

    void everyWrite_incrementsTheChangeNumber_andNotifiesTheNodes()
    {
        TEST_DATABASE(database);
        AlertRulesStore store(database);
        AlertRule rule = ruleNamed(u"one"_s);
        QCOMPARE(*store.lastChange(), 0);
        insert(database, store, {rule});
        QCOMPARE(*store.lastChange(), 1);
        rule.title = u"two"_s;
        QVERIFY(changing(database, store, [&](qint64 change) { return store.update(rule, change, u"bob"_s); }));
        QCOMPARE(store.find(org, rule.uid)->value().version, 2);
        QVERIFY(changing(database, store, [&](qint64) { return store.remove(org, {rule.uid}); }));
        QCOMPARE(*store.lastChange(), 3);
        QVERIFY(!*store.find(org, rule.uid));
        QCOMPARE(*database->select(u"SELECT payload FROM cluster_event WHERE topic = 'alert_rule'"_s, {},
                                   [](const Row &row) { return row.text(0); }),
                 std::vector<QString>({u"7"_s, u"7"_s, u"7"_s}));
    }

    void rulesOfAFolder_mayShareATitle()
    {
        TEST_DATABASE(database);
        AlertRulesStore store(database);
        AlertRule copy = ruleNamed(u"one"_s);
        copy.uid = u"copy"_s;
        insert(database, store, {ruleNamed(u"one"_s), copy});
        QCOMPARE(titlesOf(*store.all()), QStringList({u"one"_s, u"one"_s}));
    }

    void history_isKeptFor100VersionsAnd30Days()
    {
        TEST_DATABASE(database);
        AlertRulesStore store(database);
        RuleVersionsStore past(database);
        const AlertRule busy = ruleNamed(u"busy"_s), old = ruleNamed(u"old"_s), recent = ruleNamed(u"recent"_s);
        insert(database, store, {busy, old, recent});
        for (const AlertRule &rule : {busy, busy, old, recent})
            QVERIFY(store.update(rule, 1, {}));
        QVERIFY(store.remove(org, {old.uid, recent.uid}));
        QCOMPARE(past.removeOld(10).value(), 0);
        QVERIFY(database->execute(u"UPDATE alert_rule SET version = 101"_s));
        QVERIFY(database->execute(u"UPDATE alert_rule_version SET deleted_at = DBNOW - ? WHERE title = 'old' AND version = 2"_s,
                                  {qint64{31} * 24 * 3'600'000}));
        QCOMPARE(past.trash(org, {}).value().size(), 1u);
        QCOMPARE(past.removeOld(10).value(), 3); // the first version of the busy rule, and both versions of the old rule
    }

    void dashboardsOfAnEarlierRelease_getTheirRulesAndLoseThem()
    {
        TEST_DATABASE(database);
        DashboardsStore dashboards(database);
        const qint64 seq = ContentStore(database).nextSequence(org).value();
        DashboardId id;
        for (int number = 1; number <= 30; ++number) { // more than one batch
            id = dashboards.insert(org, {.uid = QString::number(number), .title = QString::number(number)}, seq).value();
            QVERIFY(
                dashboards.insertVersion({.dashboardId = id, .version = 1}, number < 30 ? "{}" : R"({"panels":[{"alert":{"name":"a"}}]})"));
        }
        PanelAlertRules rules(database);
        for (const bool hasMore : {true, true, false})
            QCOMPARE(rules.catchUp().value(), hasMore);
        QCOMPARE(titlesOf(AlertRulesStore(database).all().value()), QStringList{u"a"_s});
        const qint64 change = AlertRulesStore(database).lastChange().value();
        QVERIFY(rules.catchUp());
        QCOMPARE(AlertRulesStore(database).lastChange().value(), change);
        QVERIFY(dashboards.remove(org, {id}) && rules.catchUp());
        QVERIFY(AlertRulesStore(database).all().value().empty());
    }

    void aDamagedDefinition_hidesNoOtherRule()
    {
        TEST_DATABASE(database);
        AlertRulesStore store(database);
        insert(database, store, {ruleNamed(u"a"_s), ruleNamed(u"b"_s, u"g"_s, 2)});
        QVERIFY(database->execute(u"UPDATE alert_rule SET definition = '{' WHERE title = 'a'"_s));
        const auto all = store.all();
        QCOMPARE(titlesOf(*all), QStringList({u"a"_s, u"b"_s}));
        QVERIFY(all->front().data.empty());
        QCOMPARE(all->back().data.size(), 1u);
    }
};

QTEST_GUILESS_MAIN(tst_AlertRulesStore)
#include "tst_alertrulesstore.moc"
