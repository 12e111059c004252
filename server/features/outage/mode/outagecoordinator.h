#pragma once

#include "features/outage/mode/admission.h"
#include "features/outage/mode/databasewatch.h"
#include "features/outage/mode/outageincident.h"

namespace mdash {

/// Takes the node into outage mode and back. Its ordinary notifications are paused from its start, and whenever a peer may be in outage
/// mode, until the database has all journals. It observes the node, and does what the decisions in outageround.h say. It has no thread or
/// clock of its own. Use from one thread, unless noted.
class OutageCoordinator
{
public:
    OutageCoordinator(OutageContext context, StatusBoard &board);

    /// One round. Call it again after timers::outageRound.
    void run();
    /// Ends outage mode. The working copy and the journal stay for the next start.
    void stop() { m_incident.reset(); }
    [[nodiscard]] OutagePhase phase() const { return m_round.phase; }

    // Any thread:
    [[nodiscard]] const OutageContext &context() const { return m_context; }
    void onEvent(const ReceivedEvent &event);
    [[nodiscard]] OutageHeartbeat heartbeat() const;
    /// The id of the node's cluster, while it has joined that and the database responds. Otherwise empty.
    [[nodiscard]] QString readableCluster() const;
    /// Null unless the node could enter outage mode with it.
    [[nodiscard]] std::shared_ptr<const CopyHeader> usableCopy() const;
    [[nodiscard]] DatabaseAdmission &admission() { return m_admission; }

private:
    void observeNode();
    void observeDatabase();
    void join();
    /// Takes a decision and acts on it, as often as it asks for that.
    void decide(const std::function<OutageRound(const IncidentObservations &)> &decision);
    void decideWithoutPeers();
    [[nodiscard]] bool hasNewsForPeers() const;
    void act();
    void runIncident();
    void runNormally();
    std::vector<Result<PeerStatus>> greet(const std::vector<ListedNode> &nodes);
    void noteOutdatedCopy();
    void removeJournalIfDue();

    const OutageContext m_context;
    StatusBoard &m_board;
    OutageClock m_clock{m_context.clock, m_context.boot};
    DatabaseWatch m_database{m_context};
    JournalKeeper m_journals{m_context};
    DatabaseAdmission m_admission{m_context};
    NodeObservations m_node;
    OutageRound m_round; // only decide() assigns it
    std::unique_ptr<OutageIncident> m_incident;
    WorkerCall<std::pair<ClusterFacts, QString>> m_joining; // with the node's id
    StatusBoard::Callers m_callers; // until the database works, and the copy is new enough to list them
    TimePoint m_calledAt{}, m_changedClusterAt{};
    std::vector<ListedNode> m_ungreeted;
    Millis m_greetsAt{0}, m_hasNewsUntil{0}, m_observedAt{0};
    qint64 m_returnedAt = 0, m_notedSeenAt = 0; // epoch ms
    std::atomic<bool> m_isWritingBack{false}; // of m_round, for the heartbeat
    mutable std::mutex m_mutex; // guards m_joinedCluster
    QString m_joinedCluster;
};

} // namespace mdash
