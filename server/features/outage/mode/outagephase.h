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

} // namespace mdash
