#include "features/maintenance/tasks/restartplan.h"

#include "base/json.h"
#include "base/try.h"
#include "platform/cluster/nodeturnover.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

constexpr Millis restartPhaseTimeout = 2min, longestDrainDelay = 5min;

/// A killed node looks ready until its heartbeat expires, so only a heartbeat from @p since on counts.
bool hasOtherReadyNode(const ClusterState &cluster, const QString &nodeId, qint64 since)
{
    return std::ranges::any_of(cluster.nodes, [&](const ClusterNode &node) {
        return node.id != nodeId && node.state == NodeState::Ready && node.heartbeatAt >= since;
    });
}

Result<void> requireOtherReadyNode(const ClusterState &cluster, const RestartStep &step)
{
    if (hasOtherReadyNode(cluster, step.nodeId, cluster.now - overdueHeartbeat.count()))
        return {};
    return fail(ErrorCode::Conflict,
                userText("restart.lastNode", u"%1 is not restarted, because no other node is ready to take over."_s, step.name));
}

tl::unexpected<Error> restartInterrupted(const RestartStep &step)
{
    return fail(ErrorCode::Conflict,
                userText("restart.interrupted", u"%1 stopped or lost the database during the rolling restart."_s, step.name));
}

} // namespace

Result<std::vector<RestartStep>> planRestart(const ClusterState &cluster)
{
    std::vector<RestartStep> steps;
    for (const ClusterNode &node : cluster.nodes) {
        if (!node.isLive() || isShuttingDown(node))
            continue;
        if (node.state == NodeState::Starting)
            return fail(ErrorCode::Conflict,
                        userText("restart.nodeStarting", u"%1 is still starting. Wait until it is ready, or stop it."_s, node.name));
        if (const auto detail = JsonDocument::parse(node.detail.toStdString()); !detail || !detail->root()[restartableField].boolean())
            return fail(ErrorCode::Conflict,
                        userText("restart.nodeTooOld", u"%1 runs version %2, which cannot restart itself. Upgrade it on its machine."_s,
                                 node.name, node.version));
        steps.push_back({node.id, node.name});
        TRY(requireOtherReadyNode(cluster, steps.back()));
    }
    if (steps.empty())
        return fail(ErrorCode::Conflict, userText("cluster.noNodeReady", u"No node is ready."_s));
    return steps;
}

Result<void> superviseRestart(const RestartStep &step, qint64 since, const ClusterState &cluster)
{
    const auto node = std::ranges::find(cluster.nodes, step.nodeId, &ClusterNode::id);
    if (node == cluster.nodes.end() || (step.phase != RestartPhase::Restarting && (!node->isLive() || isShuttingDown(*node))))
        return restartInterrupted(step);
    const bool waitsForBalancer = step.phase == RestartPhase::Draining || step.phase == RestartPhase::Settling;
    const Millis timeout = restartPhaseTimeout + (waitsForBalancer ? longestDrainDelay : 0ms);
    if (Millis(cluster.now - since) > timeout)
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
    const bool isPeerConfirmed = hasOtherReadyNode(cluster, step.nodeId, since);
    const bool hasBalancerNoticed = Millis(cluster.now - since) >= self.drainDelay;
    const auto moveIf = [&step](bool isDue, RestartPhase next) { step.phase = isDue ? next : step.phase; };
    switch (step.phase) {
    case Waiting: step.phase = Checking; break;
    case Checking:
        step.incarnation = node.incarnation;
        moveIf(self.isConfigurationChecked && isPeerConfirmed, Draining);
        break;
    case Draining: moveIf(hasBalancerNoticed, Drained); break;
    case Drained: moveIf(isPeerConfirmed, Restarting); break;
    case Restarting:
        step.version = node.version;
        moveIf(node.incarnation > step.incarnation && node.state != NodeState::Starting, Settling);
        break;
    case Settling: moveIf(hasBalancerNoticed, Done); break;
    case Done: break;
    }
    return step;
}

} // namespace mdash
