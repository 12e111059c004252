#pragma once

#include "api/survival.h"
#include "features/datasources/queries/replicamonitor.h"
#include "features/maintenance/checks/networkreport.h"
#include "features/maintenance/checks/replicationstore.h"
#include "features/maintenance/tasks/tasksstore.h"
#include "features/outage/copy/clusterfacts.h"
#include "platform/cluster/clusterstate.h"
#include "platform/storage/connectionusage.h"

namespace mdash {

/// A node that is ready or drained, and what its heartbeat says.
struct CheckedNode
{
    QString id, name;
    bool isReady = false;
    qint64 startedAt = 0;
    QString url, publicUrl; // the latter is empty if the node does not probe it
    std::optional<OutageHeartbeat> outage;
    std::optional<NetworkReport> network; // absent until the node has reported it
    QStringList failingReplicas{}, differingReplicas{}, reachedReplicas{};
};
template<>
inline constexpr auto members<CheckedNode> = MemberList{sparse("url", &CheckedNode::url),
                                                        sparse("publicUrl", &CheckedNode::publicUrl),
                                                        sparse("outage", &CheckedNode::outage),
                                                        sparse("network", &CheckedNode::network),
                                                        sparse(failingReplicasField, &CheckedNode::failingReplicas),
                                                        sparse(differingReplicasField, &CheckedNode::differingReplicas),
                                                        sparse(reachedReplicasField, &CheckedNode::reachedReplicas)};

[[nodiscard]] std::vector<CheckedNode> checkedNodesOf(const ClusterState &cluster);

/// Everything that the checks judge. It all comes from the database, so each node and the command agree.
struct SurvivalFacts
{
    QMap<QString, CheckHandling> handled; // by check id
    std::vector<UndeliveredNotifications> undelivered;
    bool isShared = false; // otherwise the members below are not read
    ClusterState cluster;
    std::vector<CheckedNode> nodes;
    Result<Replication> replication;
    Result<ConnectionLimit> connections;
    LastBackups backups;
};

class SurvivalStore
{
public:
    explicit SurvivalStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<SurvivalFacts> facts();
    Result<void> setExpectedNodes(int count);
    Result<void> setHandled(const QString &check, const std::optional<CheckHandling> &handling);

private:
    Database &m_database;
};

} // namespace mdash
