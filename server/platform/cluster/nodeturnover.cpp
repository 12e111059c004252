#include "platform/cluster/nodeturnover.h"

#include "base/epochtime.h"
#include "base/json.h"
#include "base/try.h"
#include "platform/cluster/nodemembership.h"

namespace mdash {
namespace {

constexpr Millis stoppedNodeListedFor = std::chrono::minutes(10);
constexpr Millis stoppedNodeReplacedWithin = std::chrono::minutes(1); // later, the cluster counts as scaled down

bool hasNeverServed(const ClusterNode &node)
{
    const auto detail = JsonDocument::parse(node.detail.toStdString());
    return !detail || !detail->root()["schema"].exists() || detail->root()["waitsFor"].exists();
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

/// Also if it came much later, or just before the node stopped, as in a rolling update.
bool canTakePlace(const NodesStore::Arrival &arrival, const ClusterNode &node)
{
    constexpr Millis longestOverlap = std::chrono::minutes(2);
    const Millis before = arrival.at - fromEpochMillis(node.startedAt), overlap = fromEpochMillis(node.heartbeatAt) - arrival.at;
    return before > Millis(0) && overlap < std::min(before, longestOverlap);
}

void removeReplaced(std::vector<ClusterNode> &nodes, const std::vector<NodesStore::Arrival> &arrivals, decltype(&canReplace) replaces)
{
    for (const NodesStore::Arrival &arrival : arrivals) {
        const auto likeliest = std::ranges::max_element(nodes, {}, [&](const ClusterNode &node) {
            return std::tuple(replaces(arrival, node), node.name == arrival.name, departureOf(node));
        });
        if (likeliest != nodes.end() && replaces(arrival, *likeliest))
            nodes.erase(likeliest);
    }
}

} // namespace

bool reportsFlag(const ClusterNode &node, std::string_view flag)
{
    const auto detail = JsonDocument::parse(node.detail.toStdString());
    return detail && detail->root()[flag].boolean();
}

bool isShuttingDown(const ClusterNode &node)
{
    return reportsFlag(node, "shuttingDown");
}

bool hasSettlingFiles(const ClusterNode &node)
{
    return reportsFlag(node, "filesSettling");
}

std::vector<ClusterNode> absentNodes(const ClusterState &state, const std::vector<NodesStore::Arrival> &arrivals)
{
    if (std::ranges::count_if(state.nodes, &ClusterNode::isLive) != 1 || state.expectedNodes == 1)
        return {};
    std::vector<ClusterNode> absent = state.nodes;
    std::erase_if(absent, [](const ClusterNode &node) { return node.isLive() || (!node.isLost && hasNeverServed(node)); });
    removeReplaced(absent, arrivals, canTakePlace);
    return absent;
}

void removeRetiredNodes(ClusterState &state, const std::vector<NodesStore::Arrival> &arrivals)
{
    removeReplaced(state.nodes, arrivals, canReplace);
    std::erase_if(state.nodes, [&](const ClusterNode &node) {
        return !node.isLive() && !node.isLost && departureOf(node) + stoppedNodeListedFor < fromEpochMillis(state.now);
    });
}

Result<ClusterState> withoutRetiredNodes(ClusterState state, NodesStore &store)
{
    if (std::ranges::all_of(state.nodes, &ClusterNode::isLive))
        return state;
    const auto arrivals = TRY(store.arrivals());
    if (store.isShared())
        state.absent = absentNodes(state, arrivals);
    removeRetiredNodes(state, arrivals);
    for (const ClusterNode &node : state.absent) { // they stay listed, so that they can be retired
        if (std::ranges::count(state.nodes, node.id, &ClusterNode::id) == 0)
            state.nodes.insert(std::ranges::upper_bound(state.nodes, node.name, {}, &ClusterNode::name), node);
    }
    return state;
}

} // namespace mdash
