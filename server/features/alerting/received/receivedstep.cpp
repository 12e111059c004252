#include "features/alerting/received/receivedstep.h"

namespace mdash {

void ReceivedStep::follow(const std::string &hash, const ReceivedAlert *before, ReceivedAlert alert)
{
    const bool isOver = alert.endsAt <= now, fired = before && before->heldUntil == TimePoint(),
               fires = !isOver && alert.heldUntil == TimePoint();
    const bool hasOtherText = !before || before->annotations != alert.annotations;
    if (before)
        alert.startsAt = before->startsAt;
    const auto stateOf = [](bool isFiring) { return isFiring ? AlertState::Alerting : AlertState::Normal; };
    if (fires != fired)
        transitions.push_back({.labelsHash = hash, .from = stateOf(fired), .to = stateOf(fires)});
    if (fires != fired || (fires && hasOtherText)) {
        AlertInstance &instance = instances.emplace_back();
        instance.ruleUid = receivedRuleUid;
        instance.labelsHash = hash;
        instance.labels = alert.labels;
        instance.annotations = alert.annotations;
        instance.state = stateOf(fires);
        instance.startsAt = alert.startsAt;
        instance.since = fires ? alert.startsAt : tick;
        instance.resolvedAt = fires ? std::nullopt : std::optional(std::max(alert.endsAt, alert.startsAt));
        instance.lastTick = tick;
    }
    if (isOver && before)
        ended.emplace(hash, std::move(alert));
    else if (!isOver && (!before || hasOtherText || before->endsAt != alert.endsAt || before->heldUntil != alert.heldUntil))
        changed.emplace(hash, std::move(alert));
}

} // namespace mdash
