#pragma once

#include "features/outage/copy/localcopy.h"
#include "features/outage/mode/databasewatch.h"
#include "features/outage/mode/journalkeeper.h"
#include "features/outage/mode/outagemode.h"
#include "features/outage/peers/statusboard.h"

namespace mdash {

/// Takes the node into outage mode and back, on a thread of its own. The node's ordinary notifications are paused from its start, and
/// whenever a peer may be in outage mode, until the database has all journals. The public functions are thread-safe.
class OutageCoordinator
{
public:
    OutageCoordinator(NodeBase &node, OutageHost host, StatusBoard &board, PostTo<OutageWork> workers);

    void wake();
    /// Returns when outage mode has stopped. The working copy and the journal stay for the next start.
    void stop();
    void onEvent(const ReceivedEvent &event);
    [[nodiscard]] OutageHeartbeat heartbeat() const;
    [[nodiscard]] const OutageHost &host() const { return m_host; }

private:
    /// From the first poll of the peers until notifications use the database again.
    struct Incident
    {
        Incident(const Peers::Options &options, const BootClock &clock) : peers(options, clock), beganAt(clock.now()) {}

        Peers peers;
        const Millis beganAt;
        std::vector<ListedNode> nodes; // as the database listed them last
        bool areStatesCurrent = false; // in the database
        bool hasJournalledDeliveries = false; // those that this node began with the database
        bool hasWrittenChanges = false;
        Millis startsAt{0}; // the next attempt to enter outage mode
    };

    void run();
    void join();
    void beginIncident();
    void describeSelf();
    void publish();
    void runIncident();
    void readDatabase();
    bool exchangeJournals();
    [[nodiscard]] bool hasUsableCopy() const;
    [[nodiscard]] bool isOutageModeDue() const;
    Result<void> enterOutageMode();
    void leaveOutageMode();
    void writeBackChanges();
    void returnToDatabase(bool hasPeerJournals);
    void removeJournalIfDue();
    [[nodiscard]] QString readableCluster() const;

    NodeBase &m_node;
    const OutageHost m_host;
    StatusBoard &m_board;
    const PostTo<OutageWork> m_workers;
    const OutageSettings m_settings{*m_node.settings};
    const OutageFiles m_files{m_settings.dataDirectory};
    DatabaseWatch m_database{m_node, m_host, m_workers};
    JournalKeeper m_journals{m_files, m_workers};
    std::atomic<bool> m_isWritingBack{false};

    // The thread's own:
    PeerStatus m_self;
    std::shared_ptr<const CopyHeader> m_header;
    std::unique_ptr<Incident> m_incident;
    std::unique_ptr<OutageMode> m_mode;
    bool m_hasJoined = false;
    qint64 m_returnedAt = 0; // epoch ms

    mutable std::mutex m_mutex; // guards the members below
    QString m_joinedCluster;
    std::unique_ptr<LocalCopy> m_copy;
    std::unique_ptr<RepeatingThread> m_thread;
};

} // namespace mdash
