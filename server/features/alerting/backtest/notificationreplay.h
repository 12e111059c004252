#pragma once

#include "features/alerting/history/alerthistorystore.h"
#include "features/alerting/routing/policyroutes.h"

namespace mdash {

/// The state of an instance from `instance.since` onwards.
struct ReplayedChange
{
    AlertInstance instance;
    OwnRoutes routes;
};

struct ReplayListener
{
    /// Only groups that ever contain an instance of such a rule are replayed.
    std::function<bool(const QString &ruleUid)> concerns;
    std::function<void(const AlertGroupKey &, const FlushInput &, const IntegrationFlush &)> onMessage;
    /// Called before each flush. An error aborts the replay.
    std::function<Result<void>()> shouldContinue;
};

/// Groups @p changes and calls decide() at each flush time after `past.at` up to @p to, as the cluster would if every delivery succeeded.
/// Changes up to `past.at` give the initial states, and `past.messages` gives what had been notified by then.
Result<void> replayNotifications(const NotificationConfig &config, const PastAlerting &past, const std::vector<ReplayedChange> &changes,
                                 TimePoint to, const ReplayListener &listener);

} // namespace mdash
