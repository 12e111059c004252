#pragma once

#include "features/alerting/evaluation/trackedrule.h"

namespace mdash {

enum class Persisted { Done, Fenced, Failed };

/// Applies the results of @p rule and stores what has changed, as the scheduler and a StateWriter do for many rules.
inline Persisted persist(TrackedRule &rule, AlertRecorder recorder, qint64 epoch, const NotificationConfig &config, TimePoint now)
{
    rule.applyResults(config);
    if (!rule.findChange(config.version, true, now))
        return Persisted::Done;
    const StateWrite write = rule.beginWrite({rule.shard(), epoch}, std::make_shared<const NotificationConfig>(config)).value();
    const auto claims = recorder.recordAll({&write});
    if (claims) {
        rule.endWrite(write, claims->front());
        return claims->front() == StateClaim::Stored ? Persisted::Done : Persisted::Fenced;
    }
    const StateWrite health = rule.blame(write, claims.error(), {}).value();
    rule.endWrite(health, recorder.recordAll({&health}).value().front());
    return Persisted::Failed;
}

} // namespace mdash
