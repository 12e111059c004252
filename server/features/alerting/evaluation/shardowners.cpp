#include "features/alerting/evaluation/shardowners.h"

#include "base/try.h"
#include "features/alerting/rules/evaluationschedule.h"

#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<AlertShardsResponse> ShardOwners::all()
{
    struct Shard
    {
        QString node;
        qint64 evaluatedTo = 0;
    };
    std::array<Shard, EvaluationSchedule::shards> shards;
    AlertShardsResponse result;
    std::map<QString, AlertEvaluator> nodes; // by name
    TRY(m_database.forEach(u"SELECT s.shard, s.evaluated_to, n.node_id, n.name FROM alert_shard s LEFT JOIN cluster_node n"
                           " ON s.owner = n.node_id || '/' || n.incarnation AND s.lease_until >= SCANNOW ORDER BY s.shard"_s,
                           {}, [&](const Row &row) {
                               shards.at(static_cast<std::size_t>(row.integer(0))) = {row.text(3), row.integer(1)};
                               if (row.isNull(2))
                                   return;
                               AlertEvaluator &node = nodes[row.text(3)];
                               node.id = row.text(2);
                               node.name = row.text(3);
                               ++node.shards;
                           }));
    TRY(m_database.forEach(u"SELECT org_id, folder_uid, rule_group, COUNT(*) FROM alert_rule GROUP BY org_id, folder_uid, rule_group"
                           " ORDER BY org_id, folder_uid, rule_group"_s,
                           {}, [&](const Row &row) {
                               AlertRule rule;
                               rule.orgId = row.id<OrgId>(0);
                               rule.folderUid = row.text(1);
                               rule.group = row.text(2);
                               const int number = EvaluationSchedule::of(rule).shard;
                               const Shard &shard = shards.at(static_cast<std::size_t>(number));
                               result.groups.push_back(
                                   {rule.orgId.value, rule.folderUid, rule.group, row.integer(3), number, shard.node, shard.evaluatedTo});
                               if (!shard.node.isEmpty())
                                   nodes[shard.node].rules += row.integer(3);
                           }));
    for (auto &[name, node] : nodes)
        result.nodes.push_back(std::move(node));
    return result;
}

} // namespace mdash
