#include "features/alerting/evaluation/alertshards.h"

#include "support/testclock.h"
#include "support/testdatabase.h"

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

/// Shard ownership and handover between nodes.
class tst_alertshards : public QObject
{
    Q_OBJECT

    static constexpr TimePoint now = fromEpochMillis(1'000'000);

    static AlertClusterSnapshot snapshotWith(const std::vector<QString> &evaluators)
    {
        AlertClusterSnapshot snapshot;
        snapshot.now = now;
        snapshot.evaluators = evaluators;
        return snapshot;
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

    void freeShards_goToTheirPreferredOwnersImmediately()
    {
        AlertClusterSnapshot snapshot = snapshotWith({u"a/1"_s, u"b/1"_s, u"c/1"_s});
        for (auto &shard : snapshot.shards)
            shard.leaseUntil = now - Millis(1);
        std::set<int> taken;
        for (const QString &one : snapshot.evaluators) {
            const auto plan = AlertShards::plan(snapshot, one, EvaluationMode::All, false, true);
            QVERIFY(plan.acquire.size() > 10 && plan.acquire.size() < 35);
            taken.insert(plan.acquire.begin(), plan.acquire.end());
        }
        QCOMPARE(taken.size(), 64u); // every shard exactly once

        for (auto &shard : snapshot.shards)
            shard.leaseUntil = now - Millis(2'000);
        QCOMPARE(AlertShards::plan(snapshot, u"a/1"_s, EvaluationMode::All, false, true).acquire.size(), 64u);
    }

    void nodeWithAnExpiredLease_isExcluded()
    {
        AlertClusterSnapshot snapshot = snapshotWith({u"a/1"_s, u"b/1"_s});
        for (auto &shard : snapshot.shards)
            shard = {u"a/1"_s, 1, now - Millis(1), {}};
        QCOMPARE(AlertShards::plan(snapshot, u"b/1"_s, EvaluationMode::All, false, true).acquire.size(), 64u);
        QVERIFY(AlertShards::plan(snapshot, u"a/1"_s, EvaluationMode::All, false, true).acquire.empty());
        QVERIFY(
            AlertShards::plan(snapshot, u"b/1"_s, EvaluationMode::All, false, false).acquire.empty()); // the database's clock has jumped
    }

    void restartedNode_leavesItsShardsToNodesThatMissedNothing()
    {
        AlertClusterSnapshot snapshot = snapshotWith({u"a/2"_s, u"b/1"_s});
        for (auto &shard : snapshot.shards)
            shard = {u"a/1"_s, 1, now + Millis(10'000), {}};
        QCOMPARE(AlertShards::plan(snapshot, u"a/2"_s, EvaluationMode::All, false, true).release.size(), 64u);
        QVERIFY(AlertShards::plan(snapshot, u"b/1"_s, EvaluationMode::All, false, true).acquire.empty());
        QCOMPARE(AlertShards::plan(snapshot, u"a/2"_s, EvaluationMode::Shard, false, true).acquire.size(), 64u);
        snapshot.evaluators = {u"a/2"_s};
        QCOMPARE(AlertShards::plan(snapshot, u"a/2"_s, EvaluationMode::All, false, true).acquire.size(), 64u);
    }

    void afterAnOutage_shardsGoFirstToNodesThatHaveResults()
    {
        AlertClusterSnapshot snapshot = snapshotWith({u"restarted/2"_s});
        snapshot.nodes = {{u"owner/1"_s, now - 10min, now - 5min}, {u"other/1"_s, now - 10min, now - 5min}, {u"restarted/2"_s, now, now}};
        for (auto &shard : snapshot.shards)
            shard = {u"owner/1"_s, 1, now - 5min + 12s, {}};
        const auto secondsWaited = [&](const QString &node, EvaluationMode mode) {
            int seconds = 0;
            while (AlertShards::plan(snapshot, node, mode, false, true, {}, {now - seconds * 1s, node.endsWith(u'1')}).acquire.empty())
                ++seconds;
            return seconds;
        };
        QCOMPARE(secondsWaited(u"owner/1"_s, EvaluationMode::Shard), 0);
        QCOMPARE(secondsWaited(u"other/1"_s, EvaluationMode::All), 5);
        QCOMPARE(secondsWaited(u"other/1"_s, EvaluationMode::Shard), 20);
        QCOMPARE(secondsWaited(u"restarted/2"_s, EvaluationMode::All), 20);
        snapshot.nodes[0] = {u"owner/2"_s, now, now};
        QCOMPARE(secondsWaited(u"restarted/2"_s, EvaluationMode::All), 20);
        QCOMPARE(secondsWaited(u"restarted/2"_s, EvaluationMode::Single), 0);
        snapshot.nodes[1].heartbeatAt = now - 8min; // it had died before the outage
        QCOMPARE(secondsWaited(u"restarted/2"_s, EvaluationMode::All), 0);
    }

    void inARollingRestart_theNodeThatJustStartedTakesItsShareImmediately()
    {
        AlertClusterSnapshot snapshot = snapshotWith({u"other/1"_s, u"restarted/2"_s});
        snapshot.nodes = {{u"other/1"_s, now - 10min, now}, {u"restarted/2"_s, now - 2s, now}};
        for (auto &shard : snapshot.shards)
            shard = {u"stopping/1"_s, 1, now - 1ms, {}};
        const auto taken = [&](const AlertClusterSnapshot::Node &node) {
            return AlertShards::plan(snapshot, node.owner, EvaluationMode::All, false, true, {}, {node.startedAt, false}).acquire.size();
        };
        QCOMPARE(taken(snapshot.nodes[0]) + taken(snapshot.nodes[1]), 64u);
    }

    void newNode_getsItsShareInSmallSteps()
    {
        AlertClusterSnapshot snapshot = snapshotWith({u"a/1"_s, u"b/1"_s});
        for (auto &shard : snapshot.shards)
            shard = {u"a/1"_s, 1, now + Millis(10'000), {}};
        QVERIFY(AlertShards::plan(snapshot, u"a/1"_s, EvaluationMode::All, false, true).release.empty());
        QCOMPARE(AlertShards::plan(snapshot, u"a/1"_s, EvaluationMode::All, true, true).release.size(), AlertShards::maxMoves);
        QVERIFY(AlertShards::plan(snapshot, u"a/1"_s, EvaluationMode::Single, true, true).release.empty());
    }

    void onlyReadyNodesThatEvaluate_areCounted()
    {
        TEST_DATABASE(database);
        addNode(database, u"a"_s);
        addNode(database, u"b"_s, u"draining"_s);
        addNode(database, u"c"_s, u"ready"_s, u"{\"evaluates\":false}"_s);
        const auto snapshot = readAlertClusterSnapshot(database);
        QVERIFY(snapshot);
        QCOMPARE(snapshot->evaluators, std::vector{u"a/1"_s});
        QVERIFY(snapshot->now > fromEpochMillis(1'700'000'000'000));
        QVERIFY(
            std::ranges::all_of(snapshot->shards, [](const auto &shard) { return shard.epoch == 0 && shard.leaseUntil == TimePoint(); }));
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
        QVERIFY(shards.renewDue(database, fromEpochMillis(12'345)));
        QVERIFY(shards.renewDue(database, fromEpochMillis(12'345))); // not due
        QCOMPARE(database->statementCount(), before + 1);
        QCOMPARE(readAlertClusterSnapshot(database)->shards[7].evaluatedTo, fromEpochMillis(12'345));
        clock.advance(5s);
        QVERIFY(shards.renewDue(database, fromEpochMillis(12'000))); // never moves backwards
        QCOMPARE(readAlertClusterSnapshot(database)->shards[7].evaluatedTo, fromEpochMillis(12'345));
    }

    void takeover_incrementsTheEpochAndTheFormerOwnerDetectsIt()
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

    void shardWithUnstoredChanges_staysWithItsNode()
    {
        TEST_DATABASE(database);
        TestBootClock clock;
        AlertShards first(u"a/1"_s, EvaluationMode::Shard, clock);
        addNode(database, u"a"_s);
        QVERIFY(first.run(database, true));
        addNode(database, u"b"_s);
        QVERIFY(first.run(database, true));
        clock.advance(AlertShards::membershipStableTime);
        QVERIFY(first.run(database, true, ShardSet().set()));
        QCOMPARE(first.heldCount(), EvaluationSchedule::shards);
        QVERIFY(first.run(database, true));
        QVERIFY(first.heldCount() < EvaluationSchedule::shards);
    }

    void stoppingNode_handsOverItsShardsImmediately()
    {
        TEST_DATABASE(database);
        addNode(database, u"a"_s);
        addNode(database, u"b"_s);
        TestBootClock clock;
        AlertShards a(u"a/1"_s, EvaluationMode::All, clock), b(u"b/1"_s, EvaluationMode::All, clock);
        QVERIFY(a.run(database, true));
        QVERIFY(a.run(database, false)); // the node is draining
        QCOMPARE(a.heldCount(), 0);
        QVERIFY(b.run(database, true));
        QCOMPARE(b.heldCount(), 64);
    }

    void raiseEpoch_letsTheStateOfAMovedRuleBeWritten()
    {
        TEST_DATABASE(database);
        addNode(database, u"a"_s);
        TestBootClock clock;
        AlertShards shards(u"a/1"_s, EvaluationMode::All, clock);
        QVERIFY(shards.run(database, true));
        QVERIFY(shards.raiseEpoch(database, 3, 9));
        QCOMPARE(shards.epochOf(3), 9);
        QCOMPARE(readAlertClusterSnapshot(database)->shards[3].epoch, 9);
    }
};

QTEST_GUILESS_MAIN(tst_alertshards)
#include "tst_alertshards.moc"
