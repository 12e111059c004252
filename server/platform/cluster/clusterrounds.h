#pragma once

#include "base/clock.h"
#include "platform/cluster/leases.h"
#include "platform/cluster/nodemembership.h"

#include <array>

namespace mdash {

/// What the cluster thread tells the node, and asks of it. Called on that thread.
struct ClusterHooks
{
    std::function<NodeState()> state;            // of this node, now
    std::function<NodeReport()> report;          // for a heartbeat; state and clock offset are filled in
    std::function<void(const NodeLook &)> onAnswered; // the database answers and can be written
    std::function<void(bool)> onDrainWanted;     // whether an administrator wants the node drained; called each round
    std::function<void()> onJobsDue;             // only while ready
    std::function<void(Database &)> afterBeat;   // looks after the others
    std::function<void()> onIdentityTaken;       // another process is this node now: end with status 5
    std::function<void()> onStored = [] {}; // a heartbeat
    std::function<void()> onEmptied = [] {}; // the database has lost its tables; called each round
    std::function<void(Database &)> onReplaced = [](Database &) {}; // it is another cluster's now; called each round
    std::function<bool(Database &)> isComplete = [](Database &) { return true; }; // false while a restore of this cluster goes on
};

/// What a node does in the cluster again and again: looks at its row, renews its leases, writes its heartbeat each 5 s ± 10 %.
/// One thread, but for what says otherwise.
class ClusterRounds
{
public:
    static constexpr Millis beatEvery{5'000};
    static constexpr Millis clockJump{2'000};      // of the database against this machine
    static constexpr Millis suspension{18'000};    // of take-overs after one
    static constexpr Millis shortestOutage{3'000}; // that is recorded as an event

    /// The references outlive this object.
    ClusterRounds(NodeMembership &membership, Leases &leases, const Clock &clock, const BootClock &boot, ClusterHooks hooks);

    /// One round, to be repeated each 0.75 s. False if the identity is taken: then no more rounds.
    Result<bool> run(Database &database);
    /// The next round writes a heartbeat; any thread.
    void beatSoon() { m_isBeatWanted = true; }
    /// Gives back the leases and says that the node is gone.
    Result<void> leave(Database &database);

    /// Of the last round that the database answered; any thread.
    [[nodiscard]] Millis clockOffset() const { return m_clockOffset.load(); }
    /// The database's clock minus the boot clock, as of the same round. Any thread.
    [[nodiscard]] std::optional<Millis> databaseLead() const
    {
        const Millis lead = m_databaseLead;
        return lead == Millis(0) ? std::nullopt : std::optional(lead);
    }
    /// The shortest of the last three. Any thread.
    [[nodiscard]] Millis roundTrip() const { return m_roundTrip; }
    /// Since the last heartbeat that was written; any thread.
    [[nodiscard]] Millis heartbeatAge() const { return m_boot.now() - m_beatAt.load(); }

private:
    Result<bool> runOnce(Database &database);
    Result<NodeLook> look(Database &database);
    Result<void> followState(Database &database);
    Result<void> beat(Database &database);
    Result<void> beatAfterOutage(Database &database, Millis outage);
    bool lostIdentity();

    NodeMembership &m_membership;
    Leases &m_leases;
    const Clock &m_clock;
    const BootClock &m_boot;
    const ClusterHooks m_hooks;
    std::atomic<bool> m_isBeatWanted{true};
    std::atomic<Millis> m_clockOffset{Millis(0)}, m_beatAt;
    Millis m_nextBeat{0};
    std::optional<Millis> m_failingSince; // the first of the rounds in a row that could not write
    QString m_clusterId; // of the first look
    std::atomic<Millis> m_databaseLead{Millis(0)}, m_roundTrip{Millis(0)};
    std::array<Millis, 3> m_roundTrips{};
    bool m_isElsewhere = false; // the last look found another cluster
    bool m_mayWrite = true; // not while a restore may be loading rows
};

} // namespace mdash
