#include "platform/cluster/lossprediction.h"

#include "base/json.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isAbleTo(const ClusterNode &node, std::string_view field)
{
    const auto detail = JsonDocument::parse(node.detail.toStdString());
    return !detail || !detail->root()[field].exists() || detail->root()[field].boolean();
}

/// From the field "outage" of a heartbeat, which a node without outage mode omits.
struct OutageAbilities
{
    bool confirmsOutage = false, hasCopy = false, servesReads = false;
};

OutageAbilities outageAbilitiesOf(const ClusterNode &node, qint64 now)
{
    const auto detail = JsonDocument::parse(node.detail.toStdString());
    const JsonValue outage = detail ? detail->root()["outage"] : JsonValue();
    const bool hasCopy = now - outage["copiedAt"].integer() <= oldestCurrentCopy.count() && !outage["lacksRoom"].boolean();
    return {outage.isObject(), hasCopy, hasCopy && !outage["refusesReads"].boolean()};
}

bool hasOutageMajority(const ClusterState &cluster, const QStringList &lostIds)
{
    const auto confirms = [&](const ClusterNode &node) {
        return node.isLive() && !lostIds.contains(node.id) && outageAbilitiesOf(node, cluster.now).confirmsOutage;
    };
    return 2 * std::ranges::count_if(cluster.nodes, confirms) > std::ranges::count_if(cluster.nodes, &ClusterNode::isLive);
}

} // namespace

bool canEvaluate(const ClusterNode &node)
{
    return isAbleTo(node, evaluatesField);
}

LossPrediction predictLoss(const ClusterState &cluster, const LostParts &lost)
{
    const bool isOutage = lost.database != LostParts::Database::Kept;
    const bool mayServeCopy = lost.database == LostParts::Database::Lost && hasOutageMajority(cluster, lost.nodeIds);
    LossPrediction left;
    for (const ClusterNode &node : cluster.nodes) {
        if (node.state != NodeState::Ready || lost.nodeIds.contains(node.id))
            continue;
        const OutageAbilities outage = isOutage ? outageAbilitiesOf(node, cluster.now) : OutageAbilities();
        if (!lost.hasLostBalancer && (lost.database != LostParts::Database::Lost || (mayServeCopy && outage.servesReads)))
            left.serving.append(node.id);
        if (isOutage && !outage.hasCopy)
            continue;
        if (canEvaluate(node))
            left.evaluating.append(node.id);
        if (isAbleTo(node, notifiesField))
            left.sending.append(node.id);
    }
    return left;
}

UserText consequenceOfLosing(const ClusterState &cluster, const ClusterNode &node)
{
    const LossPrediction left = predictLoss(cluster, {.nodeIds = {node.id}});
    if (left.serving.isEmpty())
        return userText("cluster.lossOfAll", u"Without %1, no node serves users, evaluates rules or sends notifications."_s, node.name);
    if (left.sending.isEmpty() && isAbleTo(node, notifiesField))
        return userText("cluster.lossOfAlerting", u"Without %1, no node evaluates rules or sends notifications."_s, node.name);
    if (left.evaluating.isEmpty() && canEvaluate(node))
        return userText("cluster.lossOfEvaluation", u"Without %1, no node evaluates rules."_s, node.name);
    return {};
}

} // namespace mdash
