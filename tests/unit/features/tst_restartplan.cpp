#include "features/maintenance/tasks/restartplan.h"
#include "platform/cluster/nodeturnover.h"

#include <QRandomGenerator>
#include <QTest>

using namespace mdash;
using namespace Qt::StringLiterals;

namespace {

ClusterNode restartableNode(const QString &name, qint64 startedAt = 0, qint64 stoppedAt = 0)
{
    return {.id = name,
            .name = name,
            .state = stoppedAt > 0 ? NodeState::Gone : NodeState::Ready,
            .startedAt = startedAt,
            .heartbeatAt = stoppedAt,
            .detail = uR"({"schema": 4, "restartable": true})"_s};
}

} // namespace

class tst_RestartPlan : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aNodeExitsOnlyIfItsPeerWasAliveAfterTheDrain()
    {
        QRandomGenerator random(1);
        int restarts = 0;
        for (int round = 0; round < 200; ++round) {
            const qint64 killedAt = random.bounded(20'000);
            ClusterState cluster{.nodes = {restartableNode(u"a"_s), restartableNode(u"b"_s)}};
            Result<RestartStep> step = planRestart(cluster)->front();
            for (qint64 since = 0; step && step->phase != RestartPhase::Restarting;) {
                cluster.now += random.bounded(1, 2'000);
                cluster.nodes[1].heartbeatAt = std::min(cluster.now, killedAt); // it still looks ready
                const RestartPhase before = step->phase;
                step = advanceRestart(*step, since, cluster, {Millis(5'000), true, true});
                QVERIFY(!step || step->phase != RestartPhase::Restarting || (killedAt >= since && since >= 5'000));
                since = step && step->phase != before ? cluster.now : since;
            }
            restarts += step ? 1 : 0;
        }
        QVERIFY(restarts > 0 && restarts < 200);
    }

    void aNodeThatDoesNotComeBackFailsTheRestart()
    {
        ClusterState cluster{.now = 60'000, .nodes = {restartableNode(u"a"_s, 0, 1), restartableNode(u"b"_s)}};
        QVERIFY(!superviseRestart({u"a"_s, u"a"_s, RestartPhase::Checking}, 0, cluster));
        QVERIFY(superviseRestart({u"a"_s, u"a"_s, RestartPhase::Restarting}, 0, cluster));
        cluster.now = 121'000;
        QVERIFY(!superviseRestart({u"a"_s, u"a"_s, RestartPhase::Restarting}, 0, cluster));
    }

    void aNodeOfAnEarlierReleaseIsNamed()
    {
        ClusterState cluster{.nodes = {restartableNode(u"a"_s), restartableNode(u"old"_s)}};
        cluster.nodes[1].detail = u"{}"_s;
        QVERIFY(planRestart(cluster).error().detail.startsWith(u"old runs version"_s));
    }

    void aReplacedSingleNodeIsNotMissed_butAPartnerIs()
    {
        const auto missed = [](qint64 joinedAt) {
            const ClusterState cluster{.nodes = {restartableNode(u"a"_s, 0, 3'600'000), restartableNode(u"b"_s, joinedAt)}};
            return !absentNodes(cluster, {{u"b"_s, TimePoint(Millis(joinedAt))}}).empty();
        };
        QVERIFY(!missed(3'570'000));
        QVERIFY(!missed(9'000'000));
        QVERIFY(missed(1'000));
        QVERIFY(missed(3'000'000));
    }
};

QTEST_APPLESS_MAIN(tst_RestartPlan)
#include "tst_restartplan.moc"
