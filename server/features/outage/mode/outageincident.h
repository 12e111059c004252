#pragma once

#include "features/outage/mode/outagemode.h"
#include "features/outage/mode/outagephase.h"
#include "features/outage/mode/outagestate.h"

namespace mdash {

/// The phases from the first poll of the peers until notifications use the database again. Use from the coordinator's thread.
class OutageIncident
{
public:
    explicit OutageIncident(OutageState &state);

    void addPeers(const StatusBoard::Callers &callers);
    /// One round. The incident is over once phase() is Normal. @p callers have polled this node since the last round.
    void run(const StatusBoard::Callers &callers);
    [[nodiscard]] OutagePhase phase() const { return m_phase; }
    [[nodiscard]] bool isYielding() const { return m_isYielding; }
    /// Stops the features on the working copy, and leaves its files.
    void stopCopy();

private:
    struct Reading
    {
        std::vector<ListedNode> nodes;
        bool areStatesCurrent = false;
    };
    struct Poll
    {
        Millis beganAt{0};
        bool isCutOff = false; // this node's database fails, but another node does the alerting
        bool isOutage = false; // some node may notify from its copy
    };

    void readDatabase();
    void publish();
    [[nodiscard]] bool mustYieldTo(const StatusBoard::Callers &callers);
    [[nodiscard]] Poll pollPeers(const StatusBoard::Callers &callers);
    [[nodiscard]] bool givesWayTo(const StatusBoard::Callers &callers);
    [[nodiscard]] bool mayUseCopy() const;
    [[nodiscard]] bool isOutageModeDue() const;
    void enterOutageMode();
    void leaveOutageMode();
    void pauseOwnNotifications(bool isNeeded);
    void steerOwnFeatures(const Poll &poll);
    void journalEarlierWork(bool isOpen, TimePoint since);
    void journalDatabaseChanges(TimePoint since);
    [[nodiscard]] bool exchangeJournals(const Poll &poll);
    [[nodiscard]] CopyAccess writeBack();
    [[nodiscard]] OutagePhase returnToDatabase(bool hasPeerJournals);

    OutageState &m_state;
    const OutageContext &m_context = m_state.context;
    DatabaseWatch &m_database = m_state.database;
    PeerStatus &m_self = m_state.self;
    Peers m_peers;
    OutagePhase m_phase = OutagePhase::Waiting;
    std::unique_ptr<OutageMode> m_mode; // null in Waiting; may be set in any later phase
    std::vector<JournalFeed> m_feeds; // of what the database accepts while the notifications come from copies
    WorkerCall<Reading> m_reading;
    std::vector<ListedNode> m_listed; // by the database
    CopyAccess m_leftToDatabase; // since it has what the journal had for them
    bool m_areStatesCurrent = false; // in the database
    bool m_isYielding = false;
    std::optional<TimePoint> m_journalledSince; // the deliveries that this node began with the database
    // By the boot clock:
    std::optional<Millis> m_pausedAt; // of the ordinary notifications; they stay paused until the incident is over
    Millis m_givesWayUntil{0}, m_yieldsUntil{0}, m_listedAt{0}, m_startsAt{0}; // the last: the next attempt to enter outage mode
};

} // namespace mdash
