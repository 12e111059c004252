#include "features/outage/mode/outagephase.h"

#include <QtGlobal>

namespace mdash {

bool isOnWayBack(OutagePhase phase)
{
    using enum OutagePhase;
    return phase == StoringStates || phase == AwaitingSender || phase == WritingBack || phase == AwaitingPeers;
}

OutagePhase nextPhase(OutagePhase phase, PhaseFinding finding, bool staysOnCopy)
{
    using enum OutagePhase;
    switch (finding) {
    case PhaseFinding::Nothing: return phase == OnCopy && !staysOnCopy ? Waiting : phase;
    case PhaseFinding::NotJoined: return Starting;
    case PhaseFinding::Healthy: return Normal;
    case PhaseFinding::DatabaseFails: return staysOnCopy ? OnCopy : Waiting;
    case PhaseFinding::StatesOutdated: return StoringStates;
    // Each round repeats the next two findings, and they must not undo the progress of an earlier round.
    case PhaseFinding::StatesStored: return phase == WritingBack || phase == AwaitingPeers ? phase : AwaitingSender;
    case PhaseFinding::JournalDue: return phase == AwaitingPeers ? phase : WritingBack;
    case PhaseFinding::SenderActive: return AwaitingSender;
    case PhaseFinding::WriteBackFailed: return WritingBack;
    case PhaseFinding::PeersWritingBack: return AwaitingPeers;
    }
    Q_UNREACHABLE();
}

} // namespace mdash
