#include "platform/cluster/schemaupgrade.h"

#include "platform/cluster/nodemembership.h"
#include "platform/storage/schemastore.h"
#include "support/madeupmigrations.h"
#include "support/testclock.h"

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace {

qint64 number(Database &database, const QString &sql)
{
    return database.selectOne(sql, {}, [](const Row &row) { return row.integer(0); })->value_or(-1);
}

/// A node of a made-up release, as far as migrations and jobs make one.
struct TestNode
{
    TestNode(const MadeUpMigrations &folder, const QString &name, int release)
        : migration(clusterMigration(name, name)), membership({name, u"host-"_s + name}, {name, {}, {}, release, u"[]"_s}),
          leases(name + u"/1"_s, name, boot)
    {
        // The made-up releases start from the real first one, but run today's NodeMembership.
        folder.write(u"1_900_joined.expand.sql"_s, "ALTER TABLE cluster_node ADD COLUMN joined_at BIGINT NOT NULL DEFAULT 0;\n");
        migration.folder = folder.path();
        migration.release = release;
        migration.patience = 0s;
    }
    void start(const TestDatabase &database, Database &connection)
    {
        VERIFY_OK(migrate(connection, migration));
        auto found = upgradeJobs(connection, migration, database.options());
        VERIFY_OK(found);
        for (const PeriodicJob &job : *found)
            jobNames += job.name;
        jobs = std::make_unique<Jobs>(leases, *std::move(found), [this](Database &, const Jobs::Run &run) { lastRun = run; });
        VERIFY_OK(jobs->declare(connection));
        QVERIFY(membership.enter(connection).value_or(false));
    }

    TestBootClock boot;
    MigrationOptions migration;
    NodeMembership membership;
    Leases leases;
    QStringList jobNames;
    std::unique_ptr<Jobs> jobs;
    Jobs::Run lastRun;
};

QStringList history(Database &database)
{
    const auto rows = database.select(u"SELECT kind, node, subject, detail FROM cluster_history WHERE kind LIKE 'schema-%' ORDER BY id"_s, {},
                                      [](const Row &row) { return QStringList{row.text(0), row.text(1), row.text(2), row.text(3)}.join(u' '); });
    return QStringList(rows->begin(), rows->end());
}

void addNotes(Database &database, int count)
{
    for (int i = 0; i < count; ++i)
        QVERIFY(database.execute(u"INSERT INTO note (body) VALUES ('abc')"_s));
}

const QString unfilled = u"SELECT COUNT(*) FROM note WHERE length IS NULL"_s;

} // namespace

/// What nodes of two releases do with one database.
class tst_schemaupgrade : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void upgradeJobs_areNoneOnceAllIsDone()
    {
        TEST_DATABASE(database);
        VERIFY_OK(migrate(database, {.until = MigrationPhase::Contract}));
        const auto jobs = upgradeJobs(database, clusterMigration(u"a"_s, u"a"_s), database.options());
        VERIFY_OK(jobs);
        QVERIFY(jobs->empty());
    }

    void upgrade_isCompletedByJobs()
    {
        TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
        const MadeUpMigrations folder(MadeUpMigrations::Beginning::Product);
        folder.writeNotes();
        TestNode old(folder, u"old"_s, 1), fresh(folder, u"new"_s, 2);
        old.start(database, database);
        addNotes(database, 50);
        QVERIFY(old.jobNames.isEmpty());
        fresh.start(database, database);
        QCOMPARE(fresh.jobNames, (QStringList{u"schema-backfill-2"_s, u"schema-contract-2"_s}));
        QCOMPARE(number(database, unfilled), 50);

        VERIFY_OK(fresh.jobs->runDue(database)); // the backfill is due at once, the rest after a day
        QCOMPARE(fresh.lastRun.name, u"schema-backfill-2"_s);
        QCOMPARE(fresh.lastRun.rows, 50);
        QCOMPARE(number(database, unfilled), 0);
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM cluster_job"_s), 1);
        const qint64 waits = number(database, u"SELECT due_at - DBNOW FROM cluster_job"_s);
        QVERIFY(waits > 86'000'000 && waits <= 86'400'000);

        // An administrator orders it, but a node of release 1 lives.
        VERIFY_OK(database->execute(u"UPDATE cluster_job SET due_at = 1"_s));
        VERIFY_OK(fresh.jobs->runDue(database));
        QCOMPARE(fresh.lastRun.result, u"failed"_s);
        const auto message = database->selectOne(u"SELECT message FROM cluster_job"_s, {}, [](const Row &row) { return row.text(0); });
        QVERIFY2((*message)->startsWith(u"old (release 1) is still running; upgrade it to the last version of release 2"_s),
                 qPrintable(**message));
        QCOMPARE(SchemaStore(database).state()->contracted, 1);

        VERIFY_OK(old.membership.leave(database));
        VERIFY_OK(database->execute(u"UPDATE cluster_job SET due_at = 1"_s));
        VERIFY_OK(fresh.jobs->runDue(database));
        QCOMPARE(fresh.lastRun.result, u"done"_s);
        QCOMPARE(SchemaStore(database).state()->contracted, 2);
        QVERIFY(schemaOf(database).join(u'\n').contains(u"note_owner"_s)); // which the contract phase made after the column went
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM cluster_job"_s), 0);
        QVERIFY(upgradeJobs(database, fresh.migration, database.options())->empty());
        QCOMPARE(history(database), (QStringList{u"schema-made old  1"_s, u"schema-migrated new 1 2"_s, u"schema-contracted new  2"_s}));
        QCOMPARE(number(database, u"SELECT COUNT(*) FROM cluster_event WHERE topic = 'schema'"_s), 3);
    }

    void backfill_writesNothingWithoutItsLease()
    {
        TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
        const MadeUpMigrations folder(MadeUpMigrations::Beginning::Product);
        folder.writeNotes();
        TestNode node(folder, u"node"_s, 2);
        node.start(database, database);
        addNotes(database, 5);
        const auto jobs = upgradeJobs(database, node.migration, database.options());
        const JobGuard fenced = []() -> Result<void> { return fail(ErrorCode::Conflict, u"taken"_s); };
        for (const PeriodicJob &job : *jobs)
            QVERIFY(!job.batch(database, fenced));
        QCOMPARE(number(database, unfilled), 5);
    }

    void backfill_goesOnAfterAKill()
    {
        TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
        const MadeUpMigrations folder(MadeUpMigrations::Beginning::Product);
        folder.writeNotes();
        TestNode victim(folder, u"victim"_s, 2), heir(folder, u"heir"_s, 2);
        int statements = 0;
        victim.migration.afterStatement = [&]() -> Result<void> {
            return victim.jobs && ++statements == 3 ? fail(ErrorCode::Internal, u"killed"_s) : Result<void>();
        };
        victim.start(database, database);
        addNotes(database, 600);
        VERIFY_OK(victim.jobs->runDue(database));
        const qint64 left = number(database, unfilled);
        QVERIFY(left > 0 && left < 600); // two batches are there, the third is not

        heir.start(database, database);
        VERIFY_OK(database->execute(u"UPDATE cluster_job SET due_at = 1 WHERE name = 'schema-backfill-2'"_s));
        VERIFY_OK(heir.jobs->runDue(database));

        QCOMPARE(heir.lastRun.rows, left);
        QCOMPARE(number(database, unfilled), 0);
    }

    void migrate_ofTheNextButOneReleaseNamesTheNodesThatAreInTheWay()
    {
        TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
        const MadeUpMigrations folder(MadeUpMigrations::Beginning::Product);
        folder.writeNotes();
        TestNode old(folder, u"old"_s, 1), next(folder, u"next"_s, 3);
        old.start(database, database);

        const auto refused = migrate(database, next.migration);
        QVERIFY(!refused);
        QVERIFY2(refused.error().detail.startsWith(u"old (release 1) is still running"_s), qPrintable(refused.error().detail));

        VERIFY_OK(database->execute(u"UPDATE cluster_node SET heartbeat_at = heartbeat_at - 15001"_s)); // it was killed
        VERIFY_OK(migrate(database, next.migration));
        QCOMPARE(history(database).last(), u"schema-migrated next 1 3"_s);
    }
};

QTEST_GUILESS_MAIN(tst_schemaupgrade)
#include "tst_schemaupgrade.moc"
