#pragma once

#include "features/outage/mode/admission.h"
#include "features/outage/mode/databasewatch.h"
#include "features/outage/mode/journalkeeper.h"
#include "features/outage/peers/statusboard.h"

namespace mdash {

/// What a node knows in every phase. Use from the coordinator's thread, unless noted.
struct OutageState
{
    OutageState(const OutageContext &given, StatusBoard &statusBoard) : context(given), board(statusBoard) {}

    /// The database's clock, which goes on evenly while the database is away and the machine's is set. Any thread.
    [[nodiscard]] TimePoint now() const { return TimePoint(lead.load() + context.boot.now()); }
    [[nodiscard]] bool hasUsableCopy() const
    {
        return header && header->cluster.clusterId == self.clusterId && header->isUsable(now(), context.settings.pagingLimit);
    }
    /// Sets `self` as for a node without an incident.
    void describeSelf()
    {
        const OutageSettings &settings = context.settings;
        const NodeState state = context.health.state();
        self.hasDatabase = database.isServing();
        self.hasLostDatabase = database.isLost();
        self.isBlocked = database.isBlocked();
        self.lacksEvaluation = !settings.hasAlerting || !settings.evaluates || state == NodeState::Draining;
        self.notifiesNormally =
            database.isWorking() && !context.control.work->isFailing() && settings.hasAlerting && state == NodeState::Ready;
        self.isFinishing = (database.isFailing() || context.control.work->isFailing()) && !self.clusterId.isEmpty();
        self.databaseTime = (database.isServingSteadily() || database.isLost()) && isLeadMeasured ? epochMillisOf(now()) : 0;
        if (database.isServingSteadily())
            self.databaseSeenAt = epochMillisOf(now());
        if (database.isWorkingSteadily())
            self.alertedAt = epochMillisOf(now());
    }

    /// Without this, what the node sends from its copy would seem older than what @p peer has sent since the database's clock jumped.
    /// A node that has started in the outage has only its machine's clock, so it follows any peer that has measured the database's.
    void followClockOf(const PeerStatus &peer, bool isOnCopy)
    {
        const Millis jump = fromEpochMillis(peer.databaseTime) - now();
        const bool hasOnlyOwnClock = !isLeadMeasured && !isLeadFromPeer && !isOnCopy && std::chrono::abs(jump) >= timers::smallestClockJump;
        if (peer.databaseTime == 0 || peer.isOverdue || !database.isLost() ||
            !(hasOnlyOwnClock || (peer.hasDatabase && jump >= timers::smallestClockJump)))
            return;
        lead = lead.load() + jump;
        isLeadFromPeer = true;
    }

    const OutageContext &context;
    StatusBoard &board;
    DatabaseWatch database{context};
    JournalKeeper journals{context};
    Admission admission{context};
    PeerStatus self{.id = context.host.nodeId, .name = context.settings.nodeName, .url = context.host.url};
    std::shared_ptr<const CopyHeader> header; // as of this round
    bool hasJoined = false;
    bool isLeadMeasured = false; // a slow database does not allow that
    bool isLeadFromPeer = false; // until this node has the database again
    TimePoint changedClusterAt{}; // its earlier deliveries were for another cluster
    std::atomic<Millis> lead{context.clock.now().time_since_epoch() - context.boot.now()};
    std::atomic<bool> isWritingBack{false}; // see OutageHeartbeat
};

} // namespace mdash
