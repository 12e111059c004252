#include "features/alerting/evaluation/alertshards.h"

#include "support/testclock.h"
#include "support/testdatabase.h"

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

/// Which node holds which shards, and when they change hands.
class tst_alertshards : public QObject
{
    Q_OBJECT

    static constexpr qint64 now = 1'000'000;

    static AlertClusterLook lookWith(const std::vector<QString> &evaluators)
    {
        AlertClusterLook look;
        look.now = now;
        look.evaluators = evaluators;
        return look;
    }
    static void addNode(Database &database, const QString &id, const QString &state = u"ready"_s, const QString &detail = u"{}"_s)
    {
        QVERIFY(database.execute(
            u"INSERT INTO cluster_node (node_id, incarnation, host_id, name, address, release_no, version, state, started_at,"
            " heartbeat_at, clock_offset, last_event, fingerprints, detail) VALUES (?, 1, '', ?, '', 2, '', ?, 0, DBNOW, 0, 0, '{}', ?)"_s,
            {id, id, state, detail}));
    }
    static void expire(Database &database) { QVERIFY(database.execute(u"UPDATE alert_shard SET lease_until = DBNOW - 10"_s)); }

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void freeShards_goToThoseWhoShouldHaveThemAtOnce()
    {
        AlertClusterLook look = lookWith({u"a/1"_s, u"b/1"_s, u"c/1"_s});
        for (auto &shard : look.shards)
            shard.leaseUntil = now - 1;
        std::set<int> taken;
        for (const QString &one : look.evaluators) {
            const auto plan = AlertShards::plan(look, one, EvaluationMode::All, false, true);
            QVERIFY(plan.take.size() > 10 && plan.take.size() < 35);
            taken.insert(plan.take.begin(), plan.take.end());
        }
        QCOMPARE(taken.size(), 64u); // all, none twice

        for (auto &shard : look.shards)
            shard.leaseUntil = now - 2'000;
        QCOMPARE(AlertShards::plan(look, u"a/1"_s, EvaluationMode::All, false, true).take.size(), 64u);
    }

    void whoLetItsLeaseRunOut_isLeftOut()
    {
        AlertClusterLook look = lookWith({u"a/1"_s, u"b/1"_s});
        for (auto &shard : look.shards)
            shard = {u"a/1"_s, 1, now - 1, 0};
        QCOMPARE(AlertShards::plan(look, u"b/1"_s, EvaluationMode::All, false, true).take.size(), 64u);
        QVERIFY(AlertShards::plan(look, u"a/1"_s, EvaluationMode::All, false, true).take.empty());
        QVERIFY(AlertShards::plan(look, u"b/1"_s, EvaluationMode::All, false, false).take.empty()); // the database's clock has jumped
    }

    void restartedNode_leavesItsShardsToThoseWhoMissedNothing()
    {
        AlertClusterLook look = lookWith({u"a/2"_s, u"b/1"_s});
        for (auto &shard : look.shards)
            shard = {u"a/1"_s, 1, now + 10'000, 0};
        QCOMPARE(AlertShards::plan(look, u"a/2"_s, EvaluationMode::All, false, true).give.size(), 64u);
        QVERIFY(AlertShards::plan(look, u"b/1"_s, EvaluationMode::All, false, true).take.empty());
        QCOMPARE(AlertShards::plan(look, u"a/2"_s, EvaluationMode::Shard, false, true).take.size(), 64u);
        look.evaluators = {u"a/2"_s};
        QCOMPARE(AlertShards::plan(look, u"a/2"_s, EvaluationMode::All, false, true).take.size(), 64u);
    }

    void newNode_getsItsShareInSmallSteps()
    {
        AlertClusterLook look = lookWith({u"a/1"_s, u"b/1"_s});
        for (auto &shard : look.shards)
            shard = {u"a/1"_s, 1, now + 10'000, 0};
        QVERIFY(AlertShards::plan(look, u"a/1"_s, EvaluationMode::All, false, true).give.empty());
        QCOMPARE(AlertShards::plan(look, u"a/1"_s, EvaluationMode::All, true, true).give.size(), AlertShards::mostMoves);
        QVERIFY(AlertShards::plan(look, u"a/1"_s, EvaluationMode::Single, true, true).give.empty());
    }

    void onlyReadyNodesThatEvaluate_areCounted()
    {
        TEST_DATABASE(database);
        addNode(database, u"a"_s);
        addNode(database, u"b"_s, u"draining"_s);
        addNode(database, u"c"_s, u"ready"_s, u"{\"evaluates\":false}"_s);
        const auto look = lookAtAlertCluster(database);
        QVERIFY(look);
        QCOMPARE(look->evaluators, std::vector{u"a/1"_s});
        QVERIFY(look->now > 1'700'000'000'000);
        QVERIFY(std::ranges::all_of(look->shards, [](const auto &shard) { return shard.epoch == 0 && shard.leaseUntil == 0; }));
    }

    void oneNode_takesAllAndRenews()
    {
        TEST_DATABASE(database);
        addNode(database, u"a"_s);
        TestBootClock clock;
        AlertShards shards(u"a/1"_s, EvaluationMode::All, clock);
        QVERIFY(shards.run(database, true));
        QCOMPARE(shards.heldCount(), 64);
        QCOMPARE(shards.epochOf(5), 1);

        clock.advance(5s);
        const qint64 before = database->statementCount();
        QVERIFY(shards.renewDue(database, 12'345));
        QVERIFY(shards.renewDue(database, 12'345)); // not due
        QCOMPARE(database->statementCount(), before + 1);
        QCOMPARE(lookAtAlertCluster(database)->shards[7].evaluatedTo, 12'345);
        clock.advance(5s);
        QVERIFY(shards.renewDue(database, 12'000)); // never back
        QCOMPARE(lookAtAlertCluster(database)->shards[7].evaluatedTo, 12'345);
    }

    void takeOver_makesTheEpochGrowAndTheOldHolderNoticesIt()
    {
        TEST_DATABASE(database);
        addNode(database, u"a"_s);
        addNode(database, u"b"_s);
        TestBootClock clock;
        AlertShards a(u"a/1"_s, EvaluationMode::All, clock), b(u"b/1"_s, EvaluationMode::All, clock);
        QVERIFY(a.run(database, true));
        QCOMPARE(a.heldCount(), 64);
        QVERIFY(b.run(database, true));
        QCOMPARE(b.heldCount(), 0);
        expire(database);
        QVERIFY(b.run(database, true));
        QCOMPARE(b.heldCount(), 64);
        QCOMPARE(b.epochOf(0), 2);
        QVERIFY(a.run(database, true));
        QCOMPARE(a.heldCount(), 0);
    }

    void nodeThatStops_givesItsShardsToOthersAtOnce()
    {
        TEST_DATABASE(database);
        addNode(database, u"a"_s);
        addNode(database, u"b"_s);
        TestBootClock clock;
        AlertShards a(u"a/1"_s, EvaluationMode::All, clock), b(u"b/1"_s, EvaluationMode::All, clock);
        QVERIFY(a.run(database, true));
        QVERIFY(a.run(database, false)); // it drains
        QCOMPARE(a.heldCount(), 0);
        QVERIFY(b.run(database, true));
        QCOMPARE(b.heldCount(), 64);
    }

    void raise_letsTheStateOfAMovedRuleBeWritten()
    {
        TEST_DATABASE(database);
        addNode(database, u"a"_s);
        TestBootClock clock;
        AlertShards shards(u"a/1"_s, EvaluationMode::All, clock);
        QVERIFY(shards.run(database, true));
        QVERIFY(shards.raise(database, 3, 9));
        QCOMPARE(shards.epochOf(3), 9);
        QCOMPARE(lookAtAlertCluster(database)->shards[3].epoch, 9);
    }
};

QTEST_GUILESS_MAIN(tst_alertshards)
#include "tst_alertshards.moc"
