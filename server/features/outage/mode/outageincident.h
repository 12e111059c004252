#pragma once

#include "features/outage/mode/journalkeeper.h"
#include "features/outage/mode/outageclock.h"
#include "features/outage/mode/outagemode.h"
#include "features/outage/peers/peers.h"

namespace mdash {

/// Carries out the steps of a round, from the first poll of the peers until notifications use the database again, and notes what they find.
/// It decides nothing. Destroying it stops the features on the working copy, and leaves their files. Use from the coordinator's thread.
class OutageIncident
{
public:
    /// The coordinator's parts. They outlive the incident.
    struct Parts
    {
        const OutageContext &context;
        const NodeObservations &node;
        const OutageRound &round;
        StatusBoard &board;
        JournalKeeper &journals;
        OutageClock &clock;
        TimePoint changedClusterAt; // its earlier deliveries were for another cluster
    };
    explicit OutageIncident(Parts parts);

    [[nodiscard]] const IncidentObservations &observe();
    [[nodiscard]] const PeerPoll &poll() const { return m_poll; }
    [[nodiscard]] const JournalExchange &exchange() const { return m_exchange; }
    /// Call after each decision.
    void steerCopy();
    [[nodiscard]] std::optional<bool> hasOpenAlert() const { return m_mode ? m_mode->hasOpenAlert() : std::nullopt; }

    // The steps, in their order:
    void readDatabase();
    void pollPeers(const StatusBoard::Callers &alsoKnown, bool isLeavingCluster);
    void prepareCopy();
    void exchangeJournals();
    void updateCopy(bool isLeavingCluster);
    void finishRound();

private:
    struct Reading
    {
        std::vector<ListedNode> nodes;
        std::optional<Millis> statesCurrentAt;
    };

    void enterOutageMode();
    void journalEarlierWork(bool isOpen, TimePoint since);
    void journalDatabaseChanges(TimePoint since);
    void writeBackChanges();

    const Parts m_parts;
    const OutageContext &m_context = m_parts.context;
    const NodeObservations &m_node = m_parts.node;
    const OutageRound &m_round = m_parts.round;
    JournalKeeper &m_journals = m_parts.journals;
    IncidentObservations m_seen;
    PeerPoll m_poll;
    JournalExchange m_exchange;
    Peers m_peers;
    std::unique_ptr<OutageMode> m_mode;
    std::vector<JournalFeed> m_feeds; // of what the database accepts while the notifications come from copies
    WorkerCall<Reading> m_reading;
    Millis m_listedAt{0};
    std::optional<TimePoint> m_journalledSince; // the deliveries that this node began with the database
};

} // namespace mdash
