#include "features/dashboards/content/contentstore.h"
#include "features/dashboards/content/dashboardsstore.h"
#include "features/dashboards/content/trashstore.h"
#include "identityfixture.h"
#include "support/testdatabase.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_TrashStore : public QObject
{
    Q_OBJECT

    /// A starred dashboard with one version, in the trash.
    static void addDeleted(Database &database, OrgId org, const QString &uid)
    {
        DashboardsStore dashboards(database);
        const qint64 seq = ContentStore(database).nextSequence(org).value();
        const DashboardId id = dashboards.insert(org, {.uid = uid, .title = uid}, seq).value();
        QVERIFY(dashboards.insertVersion({.dashboardId = id, .version = 1}, R"({"title":"kept"})"));
        QVERIFY(database.execute(u"INSERT INTO star (user_id, org_id, dashboard_id, created_at) VALUES (1, ?, ?, 0)"_s, {org, id}));
        QVERIFY(TrashStore(database).add({org, seq, {}}, ContentKind::Dashboard, {{id.value, {}}}));
        QVERIFY(dashboards.remove(org, {id}));
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void purge_deletesRetainedDataOnceTheDeletionHasExpired()
    {
        TEST_DATABASE(database);
        const IdentityFixture fixture(database);
        addDeleted(database, fixture.orgId, u"old"_s);
        addDeleted(database, fixture.orgId, u"recent"_s);
        TrashStore trash(database);
        QCOMPARE(trash.purge(10).value(), 0);
        QVERIFY(
            database->execute(u"UPDATE content_change SET updated_at = DBNOW - ? WHERE uid = 'old'"_s, {TrashStore::retention + 60'000}));
        QVERIFY(ChangeLogStore(database).prune(10));
        QCOMPARE(trash.purge(10).value(), 1);
        for (const QString &table : {u"star"_s, u"dashboard_version"_s, u"trash_item"_s})
            QCOMPARE(fixture.number(u"SELECT COUNT(*) FROM "_s + table), 1);
        QCOMPARE(trash.list(fixture.orgId, {}).value().at(0).uid, u"recent"_s);
    }

    void restore_ofADeletionByTheEarlierRelease_restoresTheNewestVersionOnce()
    {
        TEST_DATABASE(database);
        const IdentityFixture fixture(database);
        addDeleted(database, fixture.orgId, u"earlier"_s);
        QVERIFY(database->execute(u"DELETE FROM trash_item"_s) && database->execute(u"DELETE FROM dashboard_version"_s));
        QVERIFY(database->execute(u"UPDATE content_change SET is_restricted = 1"_s));
        TrashStore trash(database);
        const TrashItem item = trash.list(fixture.orgId, {}).value().at(0);
        QVERIFY(!item.folderId && item.roles.of(OrgRole::Editor) == Right::None);
        QVERIFY(trash.restore(fixture.orgId, {&item, 1}, 2).value().empty());
        QCOMPARE(DashboardsStore(database).data(DashboardId{item.id}, 1).value().value_or(""), R"({"title":"kept"})");
        QCOMPARE(trash.restore(fixture.orgId, {&item, 1}, 3).error().code, ErrorCode::NotFound);
    }
};

QTEST_GUILESS_MAIN(tst_TrashStore)
#include "tst_trashstore.moc"
