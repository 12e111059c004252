#include "features/maintenance/restart/restartsteps.h"

#include "base/try.h"
#include "platform/cluster/nodeturnover.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

constexpr Millis restartPhaseTimeout = 2min, longestDrainDelay = 5min;
constexpr Millis takeoverTimeout = 30s; // after the drain, until the load balancer leads to another node

/// A killed node looks ready until its heartbeat expires, so only a heartbeat from @p since on counts.
bool hasOtherReadyNode(const ClusterState &cluster, const QString &nodeId, qint64 since)
{
    return std::ranges::any_of(cluster.nodes, [&](const ClusterNode &node) {
        return node.id != nodeId && node.state == NodeState::Ready && node.heartbeatAt >= since;
    });
}

tl::unexpected<Error> restartInterrupted(const RestartStep &step)
{
    return fail(ErrorCode::Conflict,
                userText("restart.interrupted", u"%1 stopped or lost the database during the rolling restart."_s, step.name));
}

/// Whether the load balancer allows the next phase. Fails once it has had enough time.
Result<bool> isBalancerReady(const RestartStep &step, const ClusterNode &node, Millis waited, const RestartingNode &self)
{
    if (step.publicUrl.isEmpty())
        return true;
    if (step.phase == RestartPhase::Drained && !step.isOnlyNode && !self.reach.reachesOther) {
        if (waited <= takeoverTimeout)
            return false;
        return fail(ErrorCode::Timeout,
                    restartRefusal(step.name, userText("restart.noTakeover", u"No other node responds through %1."_s, step.publicUrl)));
    }
    if (step.phase != RestartPhase::Settling || self.reach.reachesSelf)
        return true;
    if (waited <= restartPhaseTimeout)
        return false;
    return fail(
        ErrorCode::Timeout,
        userText("restart.leftBalancer",
                 u"%1 has restarted, but no longer responds through %2. It listens on %3. Correct its settings or the load balancer."_s,
                 step.name, step.publicUrl, node.address));
}

} // namespace

Result<void> requireOtherReadyNode(const ClusterState &cluster, const RestartStep &step)
{
    if (step.isOnlyNode || hasOtherReadyNode(cluster, step.nodeId, cluster.now - overdueHeartbeat.count()))
        return {};
    return fail(ErrorCode::Conflict,
                userText("restart.lastNode", u"%1 is not restarted, because no other node is ready to take over."_s, step.name));
}

UserText restartRefusal(const QString &node, const UserText &reason)
{
    return userText("restart.refused", u"%1 is not restarted: %2"_s, node, reason);
}

RestartStep withPlan(RestartStep step, const NodeRestartPlan &plan)
{
    step.digest = plan.digest;
    step.publicUrl = plan.publicUrl.isEmpty() ? step.publicUrl : plan.publicUrl;
    step.findings = plan.findings;
    step.changedSettings.clear();
    std::ranges::transform(plan.settings, std::back_inserter(step.changedSettings), &PlannedSetting::name);
    return step;
}

Result<RestartStep> recheckRestart(const RestartStep &step, const NodeRestartPlan &plan)
{
    if (!plan.refusal.isEmpty())
        return fail(ErrorCode::Conflict, restartRefusal(step.name, plan.refusal));
    if (step.digest.isEmpty() && !plan.risks.isEmpty())
        return fail(ErrorCode::Conflict, restartRefusal(step.name, joinTexts(plan.risks, u" "_s)));
    if (!step.digest.isEmpty() && step.digest != plan.digest)
        return fail(ErrorCode::Conflict,
                    restartRefusal(step.name,
                                   userText("restart.changedSincePlan", u"Its program or settings have changed since the job began."_s)));
    return withPlan(step, plan);
}

Result<void> superviseRestart(const RestartStep &step, qint64 since, const ClusterState &cluster)
{
    const auto node = std::ranges::find(cluster.nodes, step.nodeId, &ClusterNode::id);
    if (node == cluster.nodes.end() || (step.phase != RestartPhase::Restarting && (!node->isLive() || isShuttingDown(*node))))
        return restartInterrupted(step);
    const bool waitsForBalancer = step.phase == RestartPhase::Draining || step.phase == RestartPhase::Settling;
    const Millis timeout = restartPhaseTimeout + (waitsForBalancer ? longestDrainDelay : 0ms);
    const bool isBack = step.isOnlyNode && step.phase == RestartPhase::Restarting && node->incarnation > step.incarnation; // however late
    if (Millis(cluster.now - since) > timeout && !isBack)
        return fail(ErrorCode::Timeout,
                    userText("restart.timeout", u"%1 has not finished its restart within %2 minutes. Check the log on its machine."_s,
                             step.name, timeout / 1min));
    return {};
}

Result<RestartStep> advanceRestart(RestartStep step, qint64 since, const ClusterState &cluster, const RestartingNode &self)
{
    using enum RestartPhase;
    TRY(superviseRestart(step, since, cluster));
    const ClusterNode &node = *std::ranges::find(cluster.nodes, step.nodeId, &ClusterNode::id);
    if (step.phase < Restarting)
        TRY(requireOtherReadyNode(cluster, step));
    if ((step.phase == Draining || step.phase == Drained) && !self.isDrainedByTask)
        return restartInterrupted(step);
    if (step.phase == Settling && node.state == NodeState::Draining) // by an administrator, so no load balancer leads to it
        step.publicUrl.clear();
    const bool isPeerConfirmed = step.isOnlyNode || hasOtherReadyNode(cluster, step.nodeId, since);
    const bool isBalanced = TRY(isBalancerReady(step, node, Millis(cluster.now - since), self));
    const bool hasBalancerNoticed = step.isOnlyNode || Millis(cluster.now - since) >= self.drainDelay;
    const auto moveIf = [&step](bool isDue, RestartPhase next) { step.phase = isDue ? next : step.phase; };
    switch (step.phase) {
    case Waiting: step.phase = Checking; break;
    case Checking:
        step.incarnation = node.incarnation;
        moveIf(self.isConfigurationChecked && isPeerConfirmed, Draining);
        break;
    case Draining: moveIf(hasBalancerNoticed, Drained); break;
    case Drained: moveIf(isPeerConfirmed && isBalanced, Restarting); break;
    case Restarting:
        step.version = node.version;
        moveIf(node.incarnation > step.incarnation && node.state != NodeState::Starting, Settling);
        break;
    case Settling: moveIf(hasBalancerNoticed && isBalanced, Done); break;
    case Done: break;
    }
    return step;
}

} // namespace mdash
