#pragma once

#include "base/clock.h"
#include "platform/cluster/clusterstate.h"
#include "platform/cluster/jobs.h"
#include "platform/storage/database.h"

namespace mdash {

/// The cluster's tables as an administrator and the cluster's own watch see them.
class NodesStore
{
public:
    explicit NodesStore(Database &database) : m_database(database) {}

    /// Empty before the first node has entered; one whose row only begins is not in it.
    [[nodiscard]] Result<ClusterState> state();
    /// Those that somebody holds.
    [[nodiscard]] Result<std::vector<ClusterLease>> leases();
    /// Alert shards by owner, "node id/incarnation". From the leases: heartbeats of different ages count a moved shard twice.
    [[nodiscard]] Result<QMap<QString, qint64>> shardCounts();
    [[nodiscard]] Result<std::vector<ClusterJob>> jobs();
    [[nodiscard]] Result<DatabaseFacts> database();
    [[nodiscard]] Result<std::optional<ClusterNode>> node(const QString &id);

    struct Arrival
    {
        QString name;
        TimePoint at;
    };
    /// The first start of each node that has got past its startup, oldest first.
    [[nodiscard]] Result<std::vector<Arrival>> arrivals();

    struct Config
    {
        QString nodeId, settings; // JSON
        qint64 updatedAt = 0;
    };
    /// Of all nodes, also of those that are gone.
    [[nodiscard]] Result<std::vector<Config>> configs();
    [[nodiscard]] Result<std::vector<Config>> configsOfLiveNodes();
    /// After @p after, oldest first, at most @p limit; without it the last ones.
    [[nodiscard]] Result<std::vector<ClusterEventRow>> events(std::optional<qint64> after, qint64 limit);

    /// Orders a node to drain, or takes the order back, for the reason of @p login; tells it by the event "node".
    Result<void> order(const ClusterNode &node, bool drain, const QString &login);
    /// The cluster no longer expects @p node, until it starts again. False if it has just sent a heartbeat.
    Result<bool> retire(const ClusterNode &node, const QString &login);
    /// Whether several nodes can use the database.
    [[nodiscard]] bool isShared() const;

    /// As Jobs::makeDue().
    Result<bool> makeDue(const QString &job) { return Jobs::makeDue(m_database, job); }

    /// Notes that a node has not been heard of. True if this call did it; no effect if the node has come back.
    Result<bool> markLost(const ClusterNode &node);
    /// A node that has stopped on request, but should have started again, counts as lost. No effect if it is running.
    Result<void> markUnreturned(const QString &nodeId);
    /// True if this call opened or closed the finding; @p subject is for the history.
    Result<bool> openFinding(const QString &id, const QString &node, const UserText &text);
    Result<bool> closeFinding(const QString &id, const QString &node);

    /// Deletes at most @p most nodes that were last heard of 7 days ago, and what is kept of them. Answers how many.
    /// Deletes none while a warning says that only one is left.
    Result<qint64> removeGone(qint64 most);
    /// Deletes at most @p most events older than 30 days. Answers how many.
    Result<qint64> removeOldHistory(qint64 most);

private:
    Database &m_database;
};

} // namespace mdash
