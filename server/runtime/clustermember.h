#pragma once

#include "platform/cluster/clusterthread.h"
#include "platform/cluster/mustmatch.h"
#include "runtime/clusterfigures.h"
#include "runtime/connectionmonitor.h"
#include "runtime/nodefeatures.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// What makes this node one of its cluster: its row, heartbeats, leases, jobs, and the orders of administrators. Made at the
/// start on the main thread; its end says that the node is gone.
class ClusterMember
{
public:
    /// What outlives the member.
    struct Node
    {
        const NodeOptions &options;
        NodeBase &base;
        NodeFeatures &features;
    };
    struct Callbacks
    {
        std::function<qint64()> eventPosition; // last event that this node applied; any thread
        std::function<void(const NodeLook &)> onAnswered; // the database, each round, on the cluster thread
        std::function<void(bool)> onDrainWanted;  // by an administrator or for isOutdated(); when it changes, on the cluster thread
        std::function<void()> onIdentityTaken;    // on the cluster thread
        std::function<void(Database &)> onDatabaseReplaced; // by one of another cluster; each round, on the cluster thread
        std::function<void()> onEmptied; // likewise
        std::function<Result<void>(Database &)> requireJoinable; // after either, when the database holds this cluster again
        std::function<bool(Database &)> lacksRows; // after a reconnection, because a restore may have begun meanwhile
    };

    /// Registers the node and begins its heartbeats, on a connection with @p options. Waits up to 16 s if another node has its identity.
    /// Sets the node's id, leases and database options in its NodeBase.
    [[nodiscard]] static Result<std::unique_ptr<ClusterMember>> join(const Node &node, const DatabaseOptions &options, Database &database,
                                                                     const NodeIdentity &identity, const QString &address,
                                                                     Callbacks callbacks);
    ~ClusterMember();

    /// False if the cluster has another secret key; then the node must not serve.
    [[nodiscard]] Result<bool> hasClusterKey(Database &database);
    /// From now on this node runs the jobs that are due.
    void startJobs();
    /// The node's state changed, or somebody wants something of it: a round at once. Any thread.
    void wake() { m_thread->wake(); }
    /// The schema went on to releases that this program does not know: it must not serve. Any thread.
    [[nodiscard]] bool isOutdated() const { return m_isOutdated; }
    /// The database is not the one that this node joined, or has lost its tables: it must not serve. Any thread.
    [[nodiscard]] bool isEmptied() const { return m_options.gate->isForeign; }
    /// Why it does not use the database while isEmptied(). Any thread.
    [[nodiscard]] UserText whyEmptied();
    /// Brings the metrics up to date. Any thread.
    void refreshFigures();

    [[nodiscard]] const QString &nodeId() const { return m_membership.identity().nodeId; }
    /// By which the database's clock is ahead of this machine's. Any thread.
    [[nodiscard]] Millis clockOffset() const { return m_rounds.clockOffset(); }
    [[nodiscard]] const ClusterRounds &rounds() const { return m_rounds; }
    [[nodiscard]] const QString &clusterId() const { return m_clusterId; }
    /// Since the last heartbeat was stored. Any thread.
    [[nodiscard]] Millis heartbeatAge() const { return m_rounds.heartbeatAge(); }

private:
    [[nodiscard]] bool mayRejoin(Database &database);
    [[nodiscard]] Result<void> requireSameKey(Database &database) const;
    struct Found // in the database
    {
        QString clusterId;
        std::vector<PeriodicJob> jobs; // those of the upgrade among them
    };
    ClusterMember(const Node &node, const DatabaseOptions &options, NodeMembership membership, Found found, Callbacks callbacks);
    [[nodiscard]] ClusterHooks hooks();
    [[nodiscard]] NodeReport report() const;
    void watch(Database &database);
    void followSchema(int neededRelease);
    void onJobRun(Database &database, const Jobs::Run &run);

    const Node m_node;
    const Callbacks m_callbacks;
    NodeMembership m_membership;
    const DatabaseOptions m_options; // with the node as origin
    const QString m_clusterId;
    const Fingerprints m_fingerprints;
    const MustMatch m_timeZoneData;
    const QString m_settingsPrint;
    ClusterFigures m_figures;
    ConnectionMonitor m_connections{m_node.base};
    Leases m_leases;
    Jobs m_jobs;
    bool m_isDrainWanted = false; // of the cluster thread
    std::atomic<bool> m_isOutdated{false}, m_hadClusterKey{false};
    std::mutex m_mutex;
    std::unique_ptr<JobThread> m_jobThread; // guarded by m_mutex
    UserText m_whyEmptied; // guarded by m_mutex; empty unless the database holds a part of this cluster
    ClusterRounds m_rounds;
    std::unique_ptr<ClusterThread> m_thread;
};

} // namespace mdash
