#pragma once

#include "api/cluster.h"
#include "client/clusterclient.h"
#include "client/readiness.h"

#include <QSet>

namespace mdash::console {

/// What the console has seen of one node at the node's own address.
struct NodeSighting
{
    std::optional<Readiness> readiness; // the newest response; absent if the newest request failed
    bool wasReached = false; // ever: many consoles reach only the load balancer
    qint64 silentSince = 0; // ms of the database's clock, when a node that was reached stopped responding; otherwise 0
};
using NodeSightings = QHash<QString, NodeSighting>; // by node id

/// @p report with what the console has seen since. Adds the node states `silent` (it stopped responding, and has sent no heartbeat
/// since), `unready` and `unknown`, and the health `unknown`. Nothing is ready unless @p isCurrent. @p databaseFault is a sentence, or
/// empty.
[[nodiscard]] ClusterReport correctedReport(ClusterReport report, const NodeSightings &sightings, bool isCurrent,
                                            const QString &databaseFault);

/// Polls /readyz of each node. That needs no database, and notices a dead node long before its heartbeat is missed.
class NodeWatch final : public QObject
{
    Q_OBJECT

public:
    explicit NodeWatch(ClusterClient &client) : m_client(client) {}

    /// The nodes to poll from now on. Polls those that are new.
    void setCluster(const ClusterReport &report);
    /// At most one request per node is under way.
    void poll();
    /// The client has lost its connection to the node with that name.
    void noteSilent(const QString &name);
    /// Earlier responses no longer say how the nodes are.
    void forgetResponses();
    [[nodiscard]] const NodeSightings &sightings() const { return m_sightings; }

Q_SIGNALS:
    void changed();

private:
    void poll(const MemberReport &node);
    void note(const QString &id, const std::optional<Readiness> &readiness);

    ClusterClient &m_client;
    std::vector<MemberReport> m_nodes;
    qint64 m_databaseLeadMs = 0; // of the database's clock over this machine's
    NodeSightings m_sightings;
    QSet<QString> m_polling; // node ids
};

} // namespace mdash::console
