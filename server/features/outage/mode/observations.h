#pragma once

#include "features/outage/mode/databaseverdict.h"
#include "features/outage/peers/statusboard.h"

// All that the decisions of a round may know.

namespace mdash {

/// Written by OutageCoordinator.
struct NodeObservations
{
    OutageSettings settings;
    QString nodeId{}, url{};
    QString clusterId{}; // that of its copy until it has joined; empty if it has neither
    bool hasJoined = false;
    TimePoint databaseSeenAt{}; // as an earlier run has noted it

    // As of this round:
    std::shared_ptr<const CopyHeader> header{};
    StatusBoard::Callers callers{};
    bool mayHaveJoinedOutage = false;
    std::optional<bool> hasConfirmed{}; // see StatusBoard::takeConfirmation()

    // As of this decision:
    DatabaseVerdict database{};
    TimePoint time{}; // by the database's clock
    Millis verdictAge{0}; // since the round looked at the database; the node may have been frozen meanwhile
    bool isTimeMeasured = false;
    NodeState state = NodeState::Starting;
    bool isEnding = false;
    bool isWorkFailing = false, isPaused = false, isDelivering = false; // of its own set of features

    [[nodiscard]] bool hasUsableCopy() const
    {
        return header && header->cluster.clusterId == clusterId && header->isUsable(time, settings.pagingLimit);
    }
    [[nodiscard]] bool usesDatabase() const { return hasJoined && database.isServing(); }
    [[nodiscard]] bool hasWorkingDatabase() const { return hasJoined && database.isWorking(); }
    [[nodiscard]] bool lacksEvaluation() const { return !settings.hasAlerting || !settings.evaluates || state == NodeState::Draining; }
};

struct PeerPoll
{
    PeerStatus announced{}; // this node's status, as the peers could see it before the poll
    Millis beganAt{0}, endedAt{0};
    std::vector<PeerStatus> peers{};
    bool reachesLoadBalancer = false;

    template<class Predicate>
    [[nodiscard]] bool any(Predicate predicate) const
    {
        return std::ranges::any_of(peers, predicate);
    }
};

/// Written by OutageMode.
struct CopyObservations
{
    qint64 since = 0; // see OutageReport
    TimePoint copiedAt{}, completeUntil{}; // the second is earlier if it lacks notifications
    Millis age{0};
    QStringList runningNodes{}; // their ids
    bool isExpired = false; // it is too old, or cannot follow the local copy of a new release
    bool followsJournal = false, canStore = true;
    bool isCurrent = false, hasBeenCurrent = false; // it has all entries of the peers' journals
    bool isAuthorised = false, areReadsEnded = false; // by an operator
    std::optional<qint64> faults{}; // this and the next two go into the PeerStatus
    std::optional<std::vector<SourceReach>> sources{};
    QString shards{};
};

/// What the steps after the poll have found.
struct JournalExchange
{
    enum class WriteBack { NotTried, Failed, Done };

    bool hasPeerJournals = false;
    std::optional<CopyObservations> copy{}; // only while the node is on its copy
    WriteBack writeBack = WriteBack::NotTried;
};

/// Written by OutageIncident. Times are by the boot clock.
struct IncidentObservations
{
    std::vector<ListedNode> listed{}; // by the database
    std::optional<Millis> statesCurrentAt{}; // when the database last had all that the nodes had evaluated
    std::optional<Millis> startFailedAt{}; // of outage mode
    bool hasJustUsedCopy = false; // before the node's start
    bool hasJournalledDeliveries = false; // that the node began with the database
    CopyAccess leftToDatabase{}; // the requests for which the database has all of the journal

    // As of this decision:
    bool isOnCopy = false, isCopyDelivering = false;

    [[nodiscard]] bool areStatesCurrent(const DatabaseVerdict &database) const
    {
        return database.workingFor() > timers::stateRecovery || statesCurrentAt >= database.now - database.workingFor();
    }
};

} // namespace mdash
