#include "features/alerting/simulation/outagesimulation.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/evaluation/evaluationfeature.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "platform/cluster/lossprediction.h"
#include "platform/cluster/nodesstore.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

using OwnersOfShards = std::array<QString, EvaluationSchedule::shards>; // node ids; empty: no owner
using NodesInOutage = std::map<QString, NodeInOutage>; // by id

QString nodeIdOfOwner(const QString &owner)
{
    return owner.section(u'/', 0, 0);
}

OwnersOfShards presentOwners(const AlertClusterSnapshot &snapshot)
{
    OwnersOfShards owners;
    for (std::size_t i = 0; i < owners.size(); ++i)
        owners[i] = snapshot.shards[i].leaseUntil >= snapshot.now ? nodeIdOfOwner(snapshot.shards[i].owner) : QString();
    return owners;
}

OwnersOfShards ownersInOutage(AlertClusterSnapshot snapshot, EvaluationMode mode, const NodesInOutage &nodes,
                              const AlertShards::ShardsOfSources &shardsOfSources)
{
    const auto isOut = [&nodes](const QString &owner) {
        const auto node = nodes.find(nodeIdOfOwner(owner));
        return node == nodes.end() || node->second.isDown;
    };
    std::erase_if(snapshot.evaluators, isOut);
    for (AlertClusterSnapshot::Shard &shard : snapshot.shards) {
        if (isOut(shard.owner) || shard.leaseUntil < snapshot.now)
            shard.leaseUntil = snapshot.now - Millis(1);
    }
    OwnersOfShards owners = presentOwners(snapshot);
    for (const Millis later : {Millis(0), AlertShards::pollInterval}) { // at the second poll, any node acquires shards that are still free
        snapshot.now += later;
        for (const QString &owner : snapshot.evaluators) {
            for (const int shard : AlertShards::plan(snapshot, owner, mode, false, true, shardsOfSources).acquire) {
                if (QString &leaseholder = owners.at(static_cast<std::size_t>(shard)); leaseholder.isEmpty())
                    leaseholder = nodeIdOfOwner(owner);
            }
        }
    }
    return owners;
}

/// Reads the rules only while some node cannot reach a data source.
Result<AlertShards::ShardsOfSources> shardsOfUnreachedSources(Database &database, const AlertClusterSnapshot &snapshot)
{
    if (snapshot.sources.empty())
        return AlertShards::ShardsOfSources();
    return AlertRulesStore(database).all().map([](const std::vector<AlertRule> &rules) {
        AlertShards::ShardsOfSources shards;
        for (const AlertRule &rule : rules) {
            for (std::size_t i = 0; i < rule.data.size() && !rule.isPaused; ++i)
                shards[{rule.orgId, rule.data[i].datasourceUid}].insert(EvaluationSchedule::of(rule).shard);
        }
        return shards;
    });
}

Result<NodesInOutage> liveNodesInOutage(Database &database, const QStringList &down)
{
    const auto cluster = TRY(NodesStore(database).state());
    NodesInOutage nodes;
    QStringList known, lostIds;
    for (const ClusterNode &node : cluster.nodes) {
        if (!node.isLive())
            continue;
        nodes[node.id] = {.name = node.name, .isDown = down.contains(node.name)};
        known.append(node.name);
        if (down.contains(node.name))
            lostIds.append(node.id);
    }
    for (const QString &id : predictLoss(cluster, {.nodeIds = lostIds}).sending)
        nodes[id].sends = true;
    for (const QString &name : down) {
        if (!known.contains(name))
            return fail(ErrorCode::InvalidInput, withLabel(u"down"_s, userText("validation.notOneOf", u"expected one of %1, got \"%2\""_s,
                                                                               known.join(u", "_s), name.left(190))));
    }
    return nodes;
}

AlertOutage outageBetween(const OwnersOfShards &before, const OwnersOfShards &after, NodesInOutage nodes,
                          const std::vector<AlertGroupOwner> &groups)
{
    AlertOutage outage;
    for (std::size_t i = 0; i < before.size(); ++i) {
        ++nodes[before[i]].shardsBefore;
        ++nodes[after[i]].shardsAfter;
    }
    for (const AlertGroupOwner &group : groups) {
        const auto shard = static_cast<std::size_t>(group.shard);
        NodeInOutage &from = nodes[before.at(shard)], &to = nodes[after.at(shard)];
        from.rulesBefore += group.rules;
        to.rulesAfter += group.rules;
        if (&from != &to || to.name.isEmpty())
            outage.groups.push_back({group.orgId, group.folderUid, group.group, group.rules, from.name, to.name});
    }
    for (const auto &[id, node] : nodes) {
        if (!node.name.isEmpty()) // otherwise the entry is for no owner, or for a node that has left
            outage.nodes.push_back(node);
    }
    std::ranges::sort(outage.nodes, {}, &NodeInOutage::name);
    return outage;
}

} // namespace

Result<AlertOutage> simulateOutage(Database &database, EvaluationMode mode, const QStringList &down)
{
    const auto nodes = TRY(liveNodesInOutage(database, down));
    const auto held = TRY(ShardOwners(database).all());
    const auto snapshot = TRY(readAlertClusterSnapshot(database));
    const auto sources = TRY(shardsOfUnreachedSources(database, snapshot));
    AlertOutage outage = outageBetween(presentOwners(snapshot), ownersInOutage(snapshot, mode, nodes, sources), nodes, held.groups);
    outage.mode = evaluationModeName(mode);
    outage.failoverMs = (AlertShards::leaseDuration + AlertShards::pollInterval).count();
    return outage;
}

} // namespace mdash
