#pragma once

#include "client/balancerpoller.h"
#include "client/nodepoller.h"

namespace mdash::console {

/// Returns a warning for a node that runs @p version, or an empty string if its major and minor version match the console's.
[[nodiscard]] QString otherVersionMessage(const QString &node, const QString &version);

/// Provides the cluster status to all views: the cluster's own report, corrected by the console's probes of each node. Also passes the node
/// addresses to the client.
class ClusterStatusFeed final : public QObject
{
    Q_OBJECT

public:
    explicit ClusterStatusFeed(ClusterClient &client, QObject *parent = nullptr);

    void refresh();
    /// Call this when refreshing is paused or a response is overdue. The next response clears the mark.
    void markOutdated();

    /// Empty before the first response. See correctedReport() for the additional states. Through a load balancer, no node is `self`. If the
    /// console was opened during an outage, it has only the nodes' names and states.
    [[nodiscard]] const std::optional<ClusterReport> &cluster() const { return m_cluster; }
    /// Whether cluster() is up to date.
    [[nodiscard]] bool isCurrent() const;
    /// Time of the last report in epoch ms, or 0 if there is none.
    [[nodiscard]] qint64 respondedAt() const { return m_respondedAt; }
    /// A message with the cause while no node has a working database. Otherwise empty.
    [[nodiscard]] const QString &databaseFault() const { return m_databaseFault; }
    /// Set if the nodes are in outage mode: together with databaseFault(), unless only alerting is affected.
    [[nodiscard]] std::optional<OutageReport> outage() const;
    /// What the nodes find at the database hosts. Empty without a databaseFault(), or if the last request has failed.
    [[nodiscard]] const std::vector<NodeOutageReadiness> &findings() const { return m_findings; }
    [[nodiscard]] const BalancerStatus &balancer() const { return m_balancer.status(); }
    [[nodiscard]] bool isThroughBalancer() const { return m_isOnline && m_client.state().isBalancer; }
    /// Whether the nodes have stopped responding, both directly and through the load balancer.
    [[nodiscard]] bool hasLostAllNodes() const;
    /// The node that sent the report, or null. The pointer is valid until the next change.
    [[nodiscard]] const MemberReport *respondingNode() const;
    /// Why there is no current report. If it is set, cluster() holds an older report.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

Q_SIGNALS:
    /// Emitted only when cluster() or error() has a value.
    void changed();
    void databaseReturned();

private:
    void apply(const ClusterReport &report);
    void followConnection();
    void pollAddresses();
    [[nodiscard]] bool isDisconnected() const;
    [[nodiscard]] ClusterReport corrected(const ClusterReport &reported) const;
    void checkDatabase();
    void fetchOutageSender();
    void fetchFindings();
    void update(bool isForced = false);

    ClusterClient &m_client;
    NodePoller m_watch;
    BalancerPoller m_balancer;
    QTimer m_faultPoll; // runs while the client is disconnected or the load balancer fails
    std::optional<ClusterReport> m_reported, m_cluster;
    std::optional<Error> m_error;
    QString m_databaseFault;
    QString m_outageSender; // according to the client's node
    std::vector<NodeOutageReadiness> m_findings;
    qint64 m_respondedAt = 0;
    QTimer m_outagePoll; // runs while the client's node reports a failing database
    bool m_isFetching = false, m_isFetchingSender = false, m_isFetchingFindings = false, m_isOutdated = false, m_isOnline = false;
};

} // namespace mdash::console
