#include "features/outage/mode/roundinvariants.h"

#include "features/outage/mode/copyrole.h"

namespace mdash {

QStringList brokenInvariants(const NodeObservations &node, const OutageRound &round)
{
    const auto &[phase, status, actions, incident, mayMissPostedAlerts, cutOffAt] = round;
    QStringList broken;
    const auto require = [&broken](bool condition, bool consequence, const char *invariant) {
        if (condition && !consequence)
            broken.append(QLatin1StringView(invariant));
    };
    const bool copySends = incident.copy && allowsSending(incident.copy->notifyMode);
    require(copySends, status.isSender, "a copy sends only while the peers know it as the sender");
    require(copySends, incident.pausedAt.has_value(), "a copy sends only while the node's own notifications are paused");
    require(status.isSender || status.isCandidate || incident.copy, status.isInOutageMode, "only a node on its copy has a role there");
    require(actions.notifyMode == NotifyMode::Normal, !round.isIncident(), "notifications resume only after the incident");
    require(status.notifiesNormally || isOnWayBack(phase), node.database.isWorking(), "the way back needs a working database");
    require(phase == OutagePhase::OnCopy, status.isInOutageMode && incident.isWritingBack, "a node on its copy announces its journal");
    require(actions.writesBack, phase == OutagePhase::WritingBack || phase == OutagePhase::AwaitingPeers,
            "the journal is written back only after the sender has stopped");
    require(actions.copy == RoundActions::Copy::Start || actions.copy == RoundActions::Copy::Refresh, node.hasUsableCopy(),
            "a working copy comes only from a usable copy");
    require(incident.suspendsWork || incident.freezesAlerting, round.isIncident(), "work is held back only in an incident");
    return broken;
}

} // namespace mdash
