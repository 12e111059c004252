#include "features/maintenance/restart/restartplan.h"
#include "features/maintenance/restart/restartsteps.h"
#include "platform/cluster/nodeturnover.h"

#include <QRandomGenerator>
#include <QTest>

#include <bitset>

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
            Result<RestartStep> step = RestartStep{u"a"_s, u"a"_s};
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

    void theLoadBalancerKeepsANode_whicheverNodesLeaveIt()
    {
        for (unsigned combination = 0; combination < 64; ++combination) {
            std::bitset<3> balanced(combination);
            const std::bitset<3> before = balanced, afterRestart(combination >> 3);
            ClusterState cluster{.nodes = {restartableNode(u"0"_s), restartableNode(u"1"_s), restartableNode(u"2"_s)}};
            Result<RestartStep> step;
            for (std::size_t i = 0; i < 3 && step; ++i) {
                step = RestartStep{.nodeId = QString::number(i), .publicUrl = before[i] ? u"https://site/"_s : QString()};
                for (qint64 since = cluster.now; step && step->phase != RestartPhase::Done; cluster.now += 1'000) {
                    for (ClusterNode &node : cluster.nodes)
                        node.heartbeatAt = cluster.now;
                    const RestartPhase phase = step->phase;
                    const bool hasOther = std::bitset(balanced).reset(i).any();
                    if (phase == RestartPhase::Restarting) {
                        QVERIFY(hasOther || !balanced[i]);
                        ++cluster.nodes[i].incarnation;
                        balanced[i] = afterRestart[i];
                    }
                    step = advanceRestart(*step, since, cluster, {Millis(5'000), true, true, {{}, balanced[i], hasOther}});
                    since = step && step->phase != phase ? cluster.now : since;
                }
            }
            QVERIFY((before & ~balanced).count() <= (step ? 0U : 1U));
            QVERIFY(step || before.count() < 2 || !afterRestart.all());
        }
    }

    void aChangeAfterThePlanStopsTheJob()
    {
        QVERIFY(recheckRestart({.digest = u"planned"_s}, {.risks = {u"accepted"_s}, .digest = u"planned"_s}));
        QVERIFY(!recheckRestart({.digest = u"planned"_s}, {.digest = u"edited"_s}));
        QVERIFY(recheckRestart({}, {.digest = u"the job is of an earlier release"_s}));
        QVERIFY(!recheckRestart({}, {.risks = {u"never accepted"_s}}));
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
        QVERIFY(nodesToRestart(cluster, {}).error().detail.startsWith(u"old runs version"_s));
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
