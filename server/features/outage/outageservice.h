#pragma once

#include "features/outage/copy/localcopy.h"
#include "features/outage/mode/outagecoordinator.h"

namespace mdash {

/// Runs the coordinator of a real node on a thread of its own, with its local copy and its network. Thread-safe.
class OutageService
{
public:
    OutageService(NodeBase &node, OutageHost host, StatusBoard &board, PeerEvaluation &evaluation, RunOnWorker workers);

    void wake();
    /// Returns when outage mode has stopped.
    void stop();
    void onEvent(const ReceivedEvent &event);
    [[nodiscard]] OutageHeartbeat heartbeat() const;
    [[nodiscard]] const OutageHost &host() const { return m_coordinator.context().host; }
    /// These wait until the copy of an earlier run has been checked.
    [[nodiscard]] bool hasUsableCopy();
    [[nodiscard]] Result<void> requireJoinable(Database &database);
    [[nodiscard]] bool lacksRows(Database &database) { return m_coordinator.admission().lacksRows(database); }
    void noteEmptied() { m_coordinator.admission().noteEmptied(); }

private:
    [[nodiscard]] std::shared_ptr<LocalCopy> copy() const;

    OutageCoordinator m_coordinator;
    mutable std::mutex m_mutex; // guards the members below
    std::shared_ptr<LocalCopy> m_copy;
    std::unique_ptr<RepeatingThread> m_thread;
};

} // namespace mdash
