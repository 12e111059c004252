#include "features/maintenance/restart/restartplan.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/maintenance/restart/restartsteps.h"
#include "platform/cluster/lossprediction.h"
#include "platform/cluster/nodeturnover.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

bool hasOnlyOneNode(const ClusterState &cluster)
{
    return std::ranges::count_if(cluster.nodes, &ClusterNode::isLive) == 1;
}

NodeRestartPlan uncheckedPlanOf(const ClusterNode &node)
{
    NodeRestartPlan plan;
    if (plansOwnRestart(node))
        plan.refusal = userText("restart.noResponse", u"It did not respond to the check. Try again."_s);
    else
        plan.notes.append(
            userText("restart.olderNode", u"Its version checks only whether it would start, and only when its turn comes."_s));
    return plan;
}

/// The number of connections in use varies, so only the note has it: a risk is part of the plan's id.
void addConnectionRisk(NodeRestartPlan &plan, ConnectionLimit &connections)
{
    ConnectionUsage &usage = connections.usage;
    usage.open += plan.addedConnections;
    if (plan.addedConnections <= 0 || !usage.isNearLimit())
        return;
    plan.notes.append(
        userText("restart.connections", u"Afterwards, about %1 of %2 database connections are needed."_s, usage.open, usage.limit));
    if (usage.open > usage.limit)
        plan.risks.append(userText("restart.tooManyConnections",
                                   u"The database would refuse connections. Raise its limit (%1), or lower [server] worker_threads."_s,
                                   connections.name));
}

} // namespace

bool plansOwnRestart(const ClusterNode &node)
{
    return reportsFlag(node, plansRestartField);
}

Result<std::vector<ClusterNode>> nodesToRestart(const ClusterState &cluster, const QString &nodeId)
{
    std::vector<ClusterNode> nodes;
    for (const ClusterNode &node : cluster.nodes) {
        if (!node.isLive() || isShuttingDown(node) || (!nodeId.isEmpty() && node.id != nodeId))
            continue;
        if (node.state == NodeState::Starting)
            return fail(ErrorCode::Conflict,
                        userText("restart.nodeStarting", u"%1 is still starting. Wait until it is ready, or stop it."_s, node.name));
        if (!reportsFlag(node, restartableField))
            return fail(ErrorCode::Conflict,
                        userText("restart.nodeTooOld", u"%1 runs version %2, which cannot restart itself. Upgrade it on its machine."_s,
                                 node.name, node.version));
        TRY(requireOtherReadyNode(cluster, {.nodeId = node.id, .name = node.name, .isOnlyNode = hasOnlyOneNode(cluster)}));
        nodes.push_back(node);
    }
    if (nodes.empty() && !nodeId.isEmpty())
        return fail(ErrorCode::NotFound,
                    userText("restart.unknownNode", u"id is \"%1\", expected the id of a running node"_s, nodeId.left(80)));
    if (nodes.empty())
        return fail(ErrorCode::Conflict, userText("cluster.noNodeReady", u"No node is ready."_s));
    return nodes;
}

RestartPlan restartPlanOf(const ClusterState &cluster, const std::vector<ClusterNode> &nodes,
                          const std::map<QString, NodeRestartPlan> &checks, std::optional<ConnectionLimit> connections)
{
    RestartPlan plan;
    QStringList parts;
    for (const ClusterNode &node : nodes) {
        NodeRestartPlan &own = plan.nodes.emplace_back(checks.contains(node.id) ? checks.at(node.id) : uncheckedPlanOf(node));
        own.nodeId = node.id;
        own.name = node.name;
        if (hasOnlyOneNode(cluster))
            own.risks.prepend(userText(
                "restart.downtime",
                u"No other node is running, so dashboards and notifications stop until this one is back. That takes a few seconds, or longer if it upgrades the database."_s));
        else if (const UserText loss = consequenceOfLosing(cluster, node); !loss.isEmpty())
            own.notes.append(loss);
        for (const ClusterNode &other : cluster.nodes) {
            if (other.isLost)
                own.notes.append(userText("restart.nodeLeftOut", u"%1 is not responding, and is not restarted."_s, other.name));
        }
        if (connections)
            addConnectionRisk(own, *connections);
        parts += QStringList{own.nodeId, own.digest} + englishOf(own.risks);
    }
    plan.id = restartDigestOf(parts);
    // The restart may be meant to bring a node back into the load balancer, and the others need it there.
    std::ranges::stable_sort(plan.nodes, {},
                             [](const NodeRestartPlan &node) { return !node.publicUrl.isEmpty() || node.digest.isEmpty(); });
    return plan;
}

Result<TaskDetail> restartTaskOf(const ClusterState &cluster, const RestartPlan &plan, const QString &confirmed)
{
    TaskDetail detail;
    UserTextList refusals, risks;
    for (const NodeRestartPlan &node : plan.nodes) {
        detail.steps.push_back(withPlan({.nodeId = node.nodeId, .name = node.name, .isOnlyNode = hasOnlyOneNode(cluster)}, node));
        if (!node.refusal.isEmpty())
            refusals.append(restartRefusal(node.name, node.refusal));
        if (!node.risks.isEmpty())
            risks.append(withLabel(node.name, joinTexts(node.risks, u" "_s)));
    }
    detail.message = joinTexts(refusals, u" "_s);
    if (!refusals.isEmpty() || confirmed == plan.id || (confirmed.isEmpty() && risks.isEmpty()))
        return detail;
    if (!confirmed.isEmpty())
        return fail(ErrorCode::Conflict, userText("restart.planOutdated", u"The plan has changed. Review it again."_s),
                    u"restart.planOutdated"_s);
    return fail(
        ErrorCode::Conflict,
        userText("restart.needsConfirmation", u"%1 To restart anyway, set the field plan to \"%2\"."_s, joinTexts(risks, u" "_s), plan.id),
        u"restart.needsConfirmation"_s);
}

} // namespace mdash
