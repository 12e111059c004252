#pragma once

#include "features/outage/mode/outageround.h"

namespace mdash {

struct CopyStep
{
    const PeerPoll &poll;
    const CopyObservations &copy;
    bool maySend = false;
};

/// Decides whether a node on its working copy sends, and whom it serves.
void decideCopyRole(OutageRound &round, const NodeObservations &node, const IncidentObservations &seen, const CopyStep &step);
[[nodiscard]] bool allowsSending(NotifyMode mode);

} // namespace mdash
