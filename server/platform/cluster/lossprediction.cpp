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

} // namespace

bool canEvaluate(const ClusterNode &node)
{
    return isAbleTo(node, evaluatesField);
}

LossPrediction predictLoss(const ClusterState &cluster, const QStringList &lostIds)
{
    LossPrediction left;
    for (const ClusterNode &node : cluster.nodes) {
        if (node.state != NodeState::Ready || lostIds.contains(node.id))
            continue;
        left.serving.append(node.id);
        if (canEvaluate(node))
            left.evaluating.append(node.id);
        if (isAbleTo(node, notifiesField))
            left.sending.append(node.id);
    }
    return left;
}

UserText consequenceOfLosing(const ClusterState &cluster, const ClusterNode &node)
{
    const LossPrediction left = predictLoss(cluster, {node.id});
    if (left.serving.isEmpty())
        return userText("cluster.lossOfAll", u"Without %1, no node serves users, evaluates rules or sends notifications."_s, node.name);
    if (left.sending.isEmpty() && isAbleTo(node, notifiesField))
        return userText("cluster.lossOfAlerting", u"Without %1, no node evaluates rules or sends notifications."_s, node.name);
    if (left.evaluating.isEmpty() && canEvaluate(node))
        return userText("cluster.lossOfEvaluation", u"Without %1, no node evaluates rules."_s, node.name);
    return {};
}

} // namespace mdash
