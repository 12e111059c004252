#pragma once

#include "features/outage/mode/outageincident.h"

namespace mdash {

/// Takes the node into outage mode and back. Its ordinary notifications are paused from its start, and whenever a peer may be in outage
/// mode, until the database has all journals. It has no thread or clock of its own. Use from one thread, unless noted.
class OutageCoordinator
{
public:
    OutageCoordinator(OutageContext context, StatusBoard &board);

    /// One round. Call it again after timers::outageRound.
    void run();
    /// Ends outage mode. The working copy and the journal stay for the next start.
    void stop() { m_incident.reset(); }
    [[nodiscard]] OutagePhase phase() const;

    // Any thread:
    [[nodiscard]] const OutageContext &context() const { return m_context; }
    void onEvent(const ReceivedEvent &event);
    [[nodiscard]] OutageHeartbeat heartbeat() const;
    /// The id of the node's cluster, while it has joined that and the database responds. Otherwise empty.
    [[nodiscard]] QString readableCluster() const;
    /// Null unless the node could enter outage mode with it.
    [[nodiscard]] std::shared_ptr<const CopyHeader> usableCopy() const;
    [[nodiscard]] Admission &admission() { return m_state.admission; }

private:
    void observe(const StatusBoard::Callers &callers);
    void join();
    [[nodiscard]] bool needsIncident(const StatusBoard::Callers &callers) const;
    void beginIncident();
    void runNormally();
    void greet(const std::vector<ListedNode> &nodes);
    void noteOutdatedCopy();
    void removeJournalIfDue();

    const OutageContext m_context;
    OutageState m_state;
    std::unique_ptr<OutageIncident> m_incident;
    WorkerCall<std::pair<ClusterFacts, QString>> m_joining; // with the node's id
    StatusBoard::Callers m_callers; // until the database works, and the copy is new enough to list them
    TimePoint m_calledAt{};
    std::vector<ListedNode> m_ungreeted;
    Millis m_greetsAt{0};
    qint64 m_returnedAt = 0, m_notedSeenAt = 0; // epoch ms
    mutable std::mutex m_mutex; // guards m_joinedCluster
    QString m_joinedCluster;
};

} // namespace mdash
