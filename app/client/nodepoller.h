#pragma once

#include "api/cluster.h"
#include "client/clusterclient.h"
#include "client/readiness.h"

#include <QSet>

namespace mdash::console {

/// Result of probing one node directly at its own address.
struct NodeProbeResult
{
    std::optional<Readiness> readiness; // the latest response; empty if the latest request failed
    bool wasReached = false; // at least once; many consoles can reach only the load balancer
    qint64 silentSince = 0; // when a previously reached node stopped responding, in ms of the database clock; otherwise 0
};
using NodeProbeResults = QHash<QString, NodeProbeResult>; // by node id

/// The state of a node that responds, but is not ready: `outage` if it serves dashboards in outage mode, and otherwise `unready`.
[[nodiscard]] QString unreadyStateOf(const std::optional<OutageReport> &outage);

/// Returns @p report, corrected by the console's own probes. Adds the node states `silent` (stopped responding, with no heartbeat since),
/// `unready`, `outage` and `unknown`, and the health `unknown`. No node is ready unless @p isCurrent. @p databaseFault is a message, or
/// empty.
[[nodiscard]] ClusterReport correctedReport(ClusterReport report, const NodeProbeResults &probes, bool isCurrent,
                                            const QString &databaseFault);

/// For a console that has lost its connection but keeps polling: replaces the state `unknown` with what the probes show. Adds the states
/// `responding` (ready, but its figures are not known) and `unreachable` (stopped responding, and its heartbeat is not known).
void applyProbes(std::vector<MemberReport> &nodes, const NodeProbeResults &probes);

/// Polls /readyz on each node. This needs no database, and detects a failed node long before its heartbeat expires.
class NodePoller final : public QObject
{
    Q_OBJECT

public:
    explicit NodePoller(ClusterClient &client) : m_client(client) {}

    /// Sets the nodes to poll, and polls the new ones immediately.
    void setCluster(const ClusterReport &report);
    /// At most one request per node is in flight.
    void poll();
    /// Records that the client has lost its connection to the node @p name.
    void recordSilent(const QString &name);
    /// Discards earlier responses, which no longer reflect the state of the nodes.
    void forgetResponses();
    [[nodiscard]] const NodeProbeResults &probes() const { return m_probes; }

Q_SIGNALS:
    void changed();

private:
    void poll(const MemberReport &node);
    void record(const QString &id, const std::optional<Readiness> &readiness);

    ClusterClient &m_client;
    std::vector<MemberReport> m_nodes;
    qint64 m_databaseLeadMs = 0; // database clock minus local clock
    NodeProbeResults m_probes;
    QSet<QString> m_polling; // node ids
};

} // namespace mdash::console
