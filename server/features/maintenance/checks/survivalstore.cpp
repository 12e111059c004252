#include "features/maintenance/checks/survivalstore.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/alerting/delivery/deliverytotals.h"
#include "platform/cluster/nodeturnover.h"
#include "platform/storage/dialect.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables survivalTables{
    {u"cluster_expectation"_s, Copied::Empty},
    {u"cluster_handled_check"_s, Copied::Empty},
};

std::vector<CheckedNode> checkedNodesOf(const ClusterState &cluster)
{
    std::vector<CheckedNode> nodes;
    for (const ClusterNode &node : cluster.nodes) {
        if (!node.isLive() || node.state == NodeState::Starting || isShuttingDown(node))
            continue;
        CheckedNode &checked = nodes.emplace_back(readResponse<CheckedNode>(node.detail.toStdString()).value_or(CheckedNode()));
        checked.id = node.id;
        checked.name = node.name;
        checked.isReady = node.state == NodeState::Ready;
        checked.startedAt = node.startedAt;
    }
    return nodes;
}

Result<SurvivalFacts> SurvivalStore::facts()
{
    SurvivalFacts facts;
    NodesStore nodes(m_database);
    TRY(m_database.forEach(u"SELECT name, login, note FROM cluster_handled_check"_s, {},
                           [&](const Row &row) { facts.handled.insert(row.text(0), {row.text(1), row.text(2)}); }));
    facts.undelivered = TRY(DeliveryTotals(m_database).problemsByOrganisation());
    facts.isShared = nodes.isShared();
    if (!facts.isShared)
        return facts;
    ClusterState cluster = TRY(nodes.state());
    facts.cluster = TRY(withoutRetiredNodes(std::move(cluster), nodes));
    facts.nodes = checkedNodesOf(facts.cluster);
    facts.backups = TRY(TasksStore(m_database).lastBackups());
    facts.replication = readReplication(m_database);
    facts.connections = readTightestConnectionLimit(m_database);
    return facts;
}

Result<void> SurvivalStore::setExpectedNodes(int count)
{
    return m_database.executePublishing({u"node"_s, {}}, m_database.dialect().upsert(u"cluster_expectation"_s, {u"one"_s}, {u"nodes"_s}),
                                        {1, count});
}

Result<void> SurvivalStore::setHandled(const QString &check, const std::optional<CheckHandling> &handling)
{
    const ClusterEvent changed{u"node"_s, {}};
    if (!handling)
        return m_database.executePublishing(changed, u"DELETE FROM cluster_handled_check WHERE name = ?"_s, {check});
    return m_database.executePublishing(changed,
                                        m_database.dialect().upsert(u"cluster_handled_check"_s, {u"name"_s}, {u"login"_s, u"note"_s}),
                                        {check, handling->by, handling->note});
}

} // namespace mdash
