#include "features/whatif/outagesimulation.h"

#include "features/alerting/evaluation/evaluationfeature.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "platform/cluster/nodesstore.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

using HoldersOfShards = std::array<QString, AlertGrid::shards>; // ids of nodes; empty: nobody
using NodesInOutage = std::map<QString, NodeInOutage>; // by id

QString nodeIdOfOwner(const QString &owner)
{
    return owner.section(u'/', 0, 0);
}

HoldersOfShards presentHolders(const AlertClusterLook &look)
{
    HoldersOfShards holders;
    for (std::size_t i = 0; i < holders.size(); ++i)
        holders[i] = look.shards[i].leaseUntil >= look.now ? nodeIdOfOwner(look.shards[i].owner) : QString();
    return holders;
}

HoldersOfShards holdersInOutage(AlertClusterLook look, EvaluationMode mode, const NodesInOutage &nodes,
                                const AlertShards::ShardsOfSources &shardsOfSources)
{
    const auto isOut = [&nodes](const QString &owner) {
        const auto node = nodes.find(nodeIdOfOwner(owner));
        return node == nodes.end() || node->second.isDown;
    };
    std::erase_if(look.evaluators, isOut);
    for (AlertClusterLook::Shard &shard : look.shards) {
        if (isOut(shard.owner) || shard.leaseUntil < look.now)
            shard.leaseUntil = look.now - 1;
    }
    HoldersOfShards holders = presentHolders(look);
    for (const Millis later : {Millis(0), AlertShards::lookEvery}) { // at its second look any node takes what is still free
        look.now += later.count();
        for (const QString &owner : look.evaluators) {
            for (const int shard : AlertShards::plan(look, owner, mode, false, true, shardsOfSources).take) {
                if (QString &holder = holders.at(static_cast<std::size_t>(shard)); holder.isEmpty())
                    holder = nodeIdOfOwner(owner);
            }
        }
    }
    return holders;
}

/// Rules are read only while some node does not reach a data source.
Result<AlertShards::ShardsOfSources> shardsOfUnreachedSources(Database &database, const AlertClusterLook &look)
{
    if (look.sources.empty())
        return AlertShards::ShardsOfSources();
    return AlertRulesStore(database).all().map([](const std::vector<AlertRule> &rules) {
        AlertShards::ShardsOfSources shards;
        for (const AlertRule &rule : rules) {
            for (std::size_t i = 0; i < rule.data.size() && !rule.isPaused; ++i)
                shards[{rule.orgId, rule.data[i].datasourceUid}].insert(AlertGrid::of(rule).shard);
        }
        return shards;
    });
}

Result<NodesInOutage> liveNodesInOutage(Database &database, const QStringList &down)
{
    const auto cluster = NodesStore(database).state();
    if (!cluster)
        return tl::unexpected(cluster.error());
    NodesInOutage nodes;
    QStringList known;
    for (const ClusterNode &node : cluster->nodes) {
        if (!node.isLive())
            continue;
        const bool isDown = down.contains(node.name);
        nodes[node.id] = {.name = node.name, .isDown = isDown, .sends = !isDown && node.state == NodeState::Ready};
        known.append(node.name);
    }
    for (const QString &name : down) {
        if (!known.contains(name))
            return fail(ErrorCode::InvalidInput, u"down: expected one of %1, got \"%2\""_s.arg(known.join(u", "_s), name.left(190)));
    }
    return nodes;
}

AlertOutage outageBetween(const HoldersOfShards &before, const HoldersOfShards &after, NodesInOutage nodes,
                          const std::vector<AlertGroupHolder> &groups)
{
    AlertOutage outage;
    for (std::size_t i = 0; i < before.size(); ++i) {
        ++nodes[before[i]].shardsBefore;
        ++nodes[after[i]].shardsAfter;
    }
    for (const AlertGroupHolder &group : groups) {
        const auto shard = static_cast<std::size_t>(group.shard);
        NodeInOutage &from = nodes[before.at(shard)], &to = nodes[after.at(shard)];
        from.rulesBefore += group.rules;
        to.rulesAfter += group.rules;
        if (&from != &to || to.name.isEmpty())
            outage.groups.push_back({group.orgId, group.folderUid, group.group, group.rules, from.name, to.name});
    }
    for (const auto &[id, node] : nodes) {
        if (!node.name.isEmpty()) // else it stands for nobody, or for a node that is gone
            outage.nodes.push_back(node);
    }
    std::ranges::sort(outage.nodes, {}, &NodeInOutage::name);
    return outage;
}

} // namespace

Result<AlertOutage> simulateOutage(Database &database, EvaluationMode mode, const QStringList &down)
{
    const auto nodes = liveNodesInOutage(database, down);
    const auto held = nodes.and_then([&](const auto &) { return ShardHolders(database).all(); });
    const auto look = held.and_then([&](const auto &) { return lookAtAlertCluster(database); });
    const auto sources = look.and_then([&](const AlertClusterLook &seen) { return shardsOfUnreachedSources(database, seen); });
    if (!sources)
        return tl::unexpected(sources.error());
    AlertOutage outage = outageBetween(presentHolders(*look), holdersInOutage(*look, mode, *nodes, *sources), *nodes, held->groups);
    outage.mode = evaluationModeName(mode);
    outage.takeOverMs = (AlertShards::leaseTime + AlertShards::lookEvery).count();
    return outage;
}

} // namespace mdash
