#include "platform/cluster/nodeturnover.h"

#include "base/epochtime.h"
#include "base/json.h"
#include "base/try.h"
#include "platform/cluster/nodemembership.h"

namespace mdash {
namespace {

constexpr Millis stoppedNodeListedFor = std::chrono::minutes(10);
constexpr Millis stoppedNodeReplacedWithin = std::chrono::minutes(1); // later, the cluster counts as scaled down

bool reportsFlag(const ClusterNode &node, std::string_view flag)
{
    const auto detail = JsonDocument::parse(node.detail.toStdString());
    return detail && detail->root()[flag].boolean();
}

/// When the cluster noticed that the node is gone.
TimePoint departureOf(const ClusterNode &node)
{
    return fromEpochMillis(node.heartbeatAt) + (node.isLost ? NodeMembership::goneAfter : Millis(0));
}

bool canReplace(const NodesStore::Arrival &arrival, const ClusterNode &node)
{
    return !node.isLive() && arrival.at > fromEpochMillis(std::max(node.startedAt, node.heartbeatAt)) &&
           (node.isLost || (arrival.at <= departureOf(node) + stoppedNodeReplacedWithin && isShuttingDown(node)));
}

} // namespace

bool isShuttingDown(const ClusterNode &node)
{
    return reportsFlag(node, "shuttingDown");
}

bool hasSettlingFiles(const ClusterNode &node)
{
    return reportsFlag(node, "filesSettling");
}

void removeRetiredNodes(ClusterState &state, const std::vector<NodesStore::Arrival> &arrivals)
{
    for (const NodesStore::Arrival &arrival : arrivals) {
        const auto likeliest = std::ranges::max_element(state.nodes, {}, [&](const ClusterNode &node) {
            return std::tuple(canReplace(arrival, node), node.name == arrival.name, departureOf(node));
        });
        if (likeliest != state.nodes.end() && canReplace(arrival, *likeliest))
            state.nodes.erase(likeliest);
    }
    std::erase_if(state.nodes, [&](const ClusterNode &node) {
        return !node.isLive() && !node.isLost && departureOf(node) + stoppedNodeListedFor < fromEpochMillis(state.now);
    });
}

Result<ClusterState> withoutRetiredNodes(ClusterState state, NodesStore &store)
{
    if (std::ranges::all_of(state.nodes, &ClusterNode::isLive))
        return state;
    const auto arrivals = TRY(store.arrivals());
    removeRetiredNodes(state, arrivals);
    return state;
}

} // namespace mdash
