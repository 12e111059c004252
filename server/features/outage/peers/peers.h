#pragma once

#include "features/outage/peers/peernetwork.h"
#include "platform/cluster/bootclock.h"

#include <map>
#include <set>

namespace mdash {

/// What a node knows of the others during one outage. Use from one thread.
class Peers
{
public:
    /// @p loadBalancerUrl may be empty.
    Peers(std::unique_ptr<PeerNetwork> network, QString ownId, const QString &loadBalancerUrl, const BootClock &clock);

    /// Adds nodes to poll.
    void add(const std::vector<ListedNode> &nodes);
    /// Adds a node that has described itself. It may be new, or have moved.
    void add(const PeerStatus &node);
    void poll(const PeerStatus &self);
    /// Adds the peers' new entries to @p journal. Returns false if there are more. A peer that keeps failing is not waited for.
    bool fetchJournals(OutageJournal &journal);

    [[nodiscard]] const std::vector<PeerStatus> &statuses() const { return m_statuses; }
    [[nodiscard]] bool reachesLoadBalancer() const { return m_reachesLoadBalancer; }

private:
    struct Responder
    {
        PeerStatus status;
        QString url; // at which it responded
        Millis respondedAt{0};
        qint64 position = 0; // in its journal
        int failures = 0;
    };
    void remember(PeerStatus status, const QString &url);
    Result<void> fetchPage(Responder &peer, OutageJournal &journal);

    const QString m_ownId;
    const BootClock &m_clock;
    const std::unique_ptr<PeerNetwork> m_network;
    std::map<QString, ListedNode> m_targets; // by id; the load balancer has none
    std::map<QString, Responder> m_responders; // by id
    std::vector<PeerStatus> m_statuses;
    std::set<QString> m_failing; // URLs whose failure has been logged
    bool m_reachesLoadBalancer = false;
};

} // namespace mdash
