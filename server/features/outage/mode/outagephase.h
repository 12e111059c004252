#pragma once

namespace mdash {

/// Where a node is on its way into outage mode and back. A failure of the database leads from any later phase to Waiting or OnCopy.
enum class OutagePhase {
    Starting, // it has not joined its cluster, and sends nothing
    Normal,
    // The database is lost, or alerting cannot use it:
    Waiting, // for `outage_after`, for a copy, or because another node does the alerting
    OnCopy,
    // The database works. The features on the working copy go on until the last step has ended:
    StoringStates, // that the nodes have evaluated meanwhile
    AwaitingSender, // until its attempts have ended and its journal is fetched
    WritingBack,
    AwaitingPeers, // that cannot be reached, and are writing back their own journals
};

/// What a step of the round has found out about the node's way.
enum class PhaseFinding {
    Nothing,
    NotJoined,
    Healthy,
    DatabaseFails,
    StatesOutdated,
    StatesStored,
    SenderActive,
    JournalDue,
    WriteBackFailed,
    PeersWritingBack,
};

[[nodiscard]] bool isOnWayBack(OutagePhase phase);
/// The only place that chooses a phase. @p staysOnCopy says that the features on the working copy run, and are not being given up.
[[nodiscard]] OutagePhase nextPhase(OutagePhase phase, PhaseFinding finding, bool staysOnCopy);

} // namespace mdash
