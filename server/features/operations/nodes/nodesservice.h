#pragma once

#include "model/principal.h"
#include "platform/cluster/clusterfindings.h"
#include "platform/cluster/nodesstore.h"

namespace mdash {

/// All that the cluster page shows, from rows: every node gives the same answer.
struct ClusterOverview
{
    ClusterState state;
    ClusterHealth health;
    std::vector<Finding> findings;
    DatabaseFacts database;
    std::vector<ClusterLease> leases;
    std::vector<ClusterJob> jobs;
    QMap<QString, qint64> shards; // by owner, "node id/incarnation"
};

/// The effective settings of one node, and who has others.
struct NodeConfig
{
    struct Setting
    {
        QString section, key, value, origin; // a secret's value is masked
        std::vector<std::pair<QString, QString>> others; // live nodes that have another value: name, value
    };
    ClusterNode node;
    qint64 updatedAt = 0;
    std::vector<Setting> settings;
};

/// What an administrator may see and order, and what each node watches for all. One per connection.
class NodesService
{
public:
    /// @p gate is that of this node, and may be null.
    explicit NodesService(NodesStore &store, const DatabaseGate *gate = nullptr) : m_store(store), m_gate(gate) {}

    /// Only the state, the health and the warnings.
    [[nodiscard]] Result<ClusterOverview> health();
    [[nodiscard]] Result<ClusterOverview> overview();
    /// Fails with NotFound for an unknown node, or for one that has published nothing.
    [[nodiscard]] Result<NodeConfig> config(const QString &nodeId);
    /// Fails with NotFound, or Conflict for a node that is starting or gone.
    [[nodiscard]] Result<ClusterNode> living(const QString &nodeId);
    [[nodiscard]] Result<std::vector<ClusterEventRow>> events(std::optional<qint64> after, qint64 limit);

    /// The node carries it out within seconds. Fails with NotFound, or Conflict for a node that is starting or gone.
    Result<void> drain(const Principal &caller, const QString &nodeId) { return order(caller, nodeId, true); }
    Result<void> resume(const Principal &caller, const QString &nodeId) { return order(caller, nodeId, false); }
    /// Fails with NotFound, or Conflict for a node that is running.
    Result<void> retire(const Principal &caller, const QString &nodeId);
    /// A ready node runs it within a second. Fails with NotFound, or Conflict while it runs.
    Result<void> runJob(const Principal &caller, const QString &name);

private:
    Result<void> order(const Principal &caller, const QString &nodeId, bool drain);

    NodesStore &m_store;
    const DatabaseGate *m_gate;
};

} // namespace mdash
