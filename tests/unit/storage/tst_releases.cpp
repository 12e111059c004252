#include "support/madeupmigrations.h"

#include "platform/storage/dialect.h"
#include "platform/storage/schemastore.h"

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

/// How migrate() leads a database from release to release, phase by phase; made-up releases.
class TestReleases final : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }
    void migrate_leavesTheLastTwoPhasesToTheNodes();
    void migrate_fillsInBatches();
    void migrate_contractsAndShutsOlderProgramsOut();
    void migrate_fillsWhatOlderProgramsWroteSince();
    void migrate_runsAllPhasesOfSkippedReleases();
    void migrate_skipsNoReleaseWhileItsNodesLive();
    void migrate_goesOnAfterAKillAtEachStatementOfEachPhase();
    void migrate_tellsWhatHasChanged();
};

namespace {

MigrationOptions to(const MadeUpMigrations &folder, int release, MigrationPhase until = MigrationPhase::Expand)
{
    MigrationOptions options;
    options.folder = folder.path();
    options.release = release;
    options.until = until;
    options.nodeName = u"node-a"_s;
    options.patience = 0s;
    options.retryPause = 1ms;
    return options;
}

void addNotes(Database &database, int count)
{
    for (int i = 0; i < count; ++i)
        QVERIFY(database.execute(u"INSERT INTO note (body) VALUES (?)"_s, {QString(i % 7 + 1, u'x')}));
}

qint64 number(Database &database, const QString &sql)
{
    return database.selectOne(sql, {}, [](const Row &row) { return row.integer(0); })->value_or(-1);
}

const QString unfilled = u"SELECT COUNT(*) FROM note WHERE length IS NULL"_s;

QStringList names(const std::vector<MigrationStep> &steps)
{
    QStringList all;
    for (const MigrationStep &step : steps)
        all += step.fileName();
    return all;
}

bool hasBody(Database &database)
{
    return schemaOf(database).join(u'\n').contains(u"body"_s);
}

} // namespace

void TestReleases::migrate_leavesTheLastTwoPhasesToTheNodes()
{
    TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
    const MadeUpMigrations folder;
    folder.writeNotes();
    VERIFY_OK(migrate(database, to(folder, 1)));
    addNotes(database, 3);
    QCOMPARE(names(pendingMigrations(database, to(folder, 2))->now), QStringList{u"2_001_length.expand.sql"_s});

    VERIFY_OK(migrate(database, to(folder, 2)));

    QCOMPARE(number(database, unfilled), 3);
    QVERIFY(hasBody(database));
    const SchemaState state = SchemaStore(database).state().value();
    QCOMPARE(state.expanded, 2);
    QCOMPARE(state.contracted, 1);
    const auto left = pendingMigrations(database, to(folder, 2));
    QVERIFY(left->now.empty());
    QCOMPARE(names(left->later), (QStringList{u"2_002_length.backfill.sql"_s, u"2_003_body.contract.sql"_s}));
    VERIFY_OK(migrate(database, to(folder, 1))); // going back is possible
}

void TestReleases::migrate_fillsInBatches()
{
    TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
    const MadeUpMigrations folder;
    folder.writeNotes();
    VERIFY_OK(migrate(database, to(folder, 1)));
    VERIFY_OK(database->execute(u"INSERT INTO note (body) VALUES ('a'), ('bc')"_s));
    for (int doubled = 2; doubled < 4'000; doubled *= 2)
        VERIFY_OK(database->execute(u"INSERT INTO note (body) SELECT body FROM note"_s));
    VERIFY_OK(migrate(database, to(folder, 2)));
    MigrationOptions options = to(folder, 2, MigrationPhase::Backfill);
    std::vector<qint64> left{number(database, unfilled)};
    options.afterStatement = [&]() -> Result<void> {
        left.push_back(number(database, unfilled));
        return {};
    };

    VERIFY_OK(migrate(database, options));

    QCOMPARE(left.front(), 4'096);
    QVERIFY(left.size() > 5);
    for (std::size_t i = 1; i < left.size(); ++i)
        QVERIFY(left[i - 1] - left[i] <= 1'000);
    QCOMPARE(left.back(), 0);
    QCOMPARE(number(database, u"SELECT COUNT(*) FROM note WHERE length = 2"_s), 2'048);
    QVERIFY(hasBody(database));
}

void TestReleases::migrate_contractsAndShutsOlderProgramsOut()
{
    TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
    const MadeUpMigrations folder;
    folder.writeNotes();
    VERIFY_OK(migrate(database, to(folder, 2, MigrationPhase::Backfill)));
    MigrationOptions options = to(folder, 2, MigrationPhase::Contract);
    int needed = 0; // before the first thing goes
    options.afterStatement = [&]() -> Result<void> {
        needed = SchemaStore(database).state()->contracted;
        return fail(ErrorCode::Internal, u"killed"_s);
    };
    QVERIFY(!migrate(database, options));
    QCOMPARE(needed, 2);

    VERIFY_OK(migrate(database, to(folder, 2, MigrationPhase::Contract)));

    QVERIFY(!hasBody(database));
    QVERIFY(pendingMigrations(database, to(folder, 2))->later.empty());
    const auto older = migrate(database, to(folder, 1));
    QVERIFY(!older);
    QCOMPARE(older.error().code, ErrorCode::PreconditionFailed);
    QVERIFY2(older.error().detail.contains(u"release 2"_s) && older.error().detail.contains(u"release 1 "_s), qPrintable(older.error().detail));
}

void TestReleases::migrate_fillsWhatOlderProgramsWroteSince()
{
    TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
    const MadeUpMigrations folder;
    folder.writeNotes();
    VERIFY_OK(migrate(database, to(folder, 2, MigrationPhase::Backfill)));
    addNotes(database, 5); // by a node of release 1, which does not know the length
    VERIFY_OK(migrate(database, to(folder, 2, MigrationPhase::Backfill)));
    QCOMPARE(number(database, unfilled), 5);

    VERIFY_OK(migrate(database, to(folder, 2, MigrationPhase::Contract)));

    QCOMPARE(number(database, unfilled), 0);
    QCOMPARE(number(database, u"SELECT MAX(length) FROM note"_s), 5);
}

void TestReleases::migrate_runsAllPhasesOfSkippedReleases()
{
    TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
    const MadeUpMigrations folder;
    folder.writeNotes();
    VERIFY_OK(migrate(database, to(folder, 1)));
    addNotes(database, 200);

    VERIFY_OK(migrate(database, to(folder, 3)));

    QCOMPARE(number(database, unfilled), 0);
    QVERIFY(!hasBody(database));
    QCOMPARE(number(database, u"SELECT COUNT(*) FROM note WHERE owner_id IS NULL"_s), 200);
    const SchemaState state = SchemaStore(database).state().value();
    QCOMPARE(state.expanded, 3);
    QCOMPARE(state.contracted, 2);
    QVERIFY(!migrate(database, to(folder, 1)));
    VERIFY_OK(migrate(database, to(folder, 2)));
}

void TestReleases::migrate_skipsNoReleaseWhileItsNodesLive()
{
    TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
    const MadeUpMigrations folder;
    folder.writeNotes();
    VERIFY_OK(migrate(database, to(folder, 1)));
    addNotes(database, 1);
    MigrationOptions options = to(folder, 3);
    int looks = 0;
    options.olderNodes = [&](Database &, int release) -> Result<QStringList> {
        ++looks;
        return release > 1 && looks < 10 ? QStringList{u"node-b (release 1)"_s} : QStringList();
    };

    const auto refused = migrate(database, options);

    QVERIFY(!refused);
    QCOMPARE(refused.error().code, ErrorCode::PreconditionFailed);
    QVERIFY2(refused.error().detail.startsWith(u"node-b (release 1) is still running; upgrade it to the last version of release 2"_s),
             qPrintable(refused.error().detail));
    QCOMPARE(names(pendingMigrations(database, to(folder, 2))->now).size(), 1); // nothing has changed

    looks = 0;
    options.patience = 30s;
    QStringList sentences;
    options.report = [&](const MigrationProgress &progress) { sentences += progress.waitingFor; };
    VERIFY_OK(migrate(database, options));
    QVERIFY(sentences.contains(refused.error().detail));
    QVERIFY(!hasBody(database));
}

void TestReleases::migrate_goesOnAfterAKillAtEachStatementOfEachPhase()
{
    const MadeUpMigrations folder;
    folder.writeNotes();
    TEST_DATABASE_OF(clean, TestDatabase::Contents::Empty);
    VERIFY_OK(migrate(clean, to(folder, 3, MigrationPhase::Contract)));
    TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
    VERIFY_OK(migrate(database, to(folder, 1)));
    addNotes(database, 300);
    int kills = 0;
    for (bool finished = false; !finished; ++kills) {
        int left = kills + 1;
        MigrationOptions options = to(folder, 3, MigrationPhase::Contract);
        options.afterStatement = [&]() -> Result<void> { return --left > 0 ? Result<void>{} : fail(ErrorCode::Internal, u"killed"_s); };
        const auto connection = database.connect(); // lost at the end of this pass, as a dead process's is
        const auto done = migrate(*connection, options);
        finished = done.has_value();
        if (!finished)
            QCOMPARE(done.error().detail, u"killed"_s);
        QVERIFY(kills < 100);
    }
    QVERIFY(kills > 3);
    QCOMPARE(schemaOf(database), schemaOf(clean));
    QCOMPARE(number(database, unfilled), 0);
    QCOMPARE(number(database, u"SELECT COUNT(*) FROM note"_s), 300);
    QCOMPARE(SchemaStore(database).state()->contracted, 3);
}

void TestReleases::migrate_tellsWhatHasChanged()
{
    TEST_DATABASE_OF(database, TestDatabase::Contents::Empty);
    const MadeUpMigrations folder;
    folder.writeNotes();
    QStringList told;
    const auto run = [&](int release, MigrationPhase until) {
        MigrationOptions options = to(folder, release, until);
        options.onChange = [&](Database &, Transaction &, const SchemaChange &change) -> Result<void> {
            told += u"%1 %2-%3"_s.arg(phaseName(change.phase)).arg(change.from).arg(change.to);
            return {};
        };
        VERIFY_OK(migrate(database, options));
    };
    run(1, MigrationPhase::Expand);
    run(1, MigrationPhase::Expand);
    run(2, MigrationPhase::Expand);
    run(2, MigrationPhase::Contract);
    run(3, MigrationPhase::Expand);
    QCOMPARE(told, (QStringList{u"expand 0-1"_s, u"expand 1-2"_s, u"contract 1-2"_s, u"expand 2-3"_s}));
}

QTEST_GUILESS_MAIN(TestReleases)
#include "tst_releases.moc"
