#pragma once

#include "features/alerting/history/alerthistorystore.h"
#include "features/alerting/routing/policyroutes.h"

namespace mdash {

/// An instance as it is from `instance.since` on.
struct ReplayedChange
{
    AlertInstance instance;
    OwnRoutes routes;
};

struct ReplayListener
{
    /// Groups that never have an instance of such a rule are not followed.
    std::function<bool(const QString &ruleUid)> concerns;
    std::function<void(const AlertGroupKey &, const FlushQuestion &, const IntegrationFlush &)> onMessage;
    /// Asked before each flush: an error ends the replay.
    std::function<Result<void>()> mayGoOn;
};

/// Groups @p changes and calls decide() at each slot after `past.at` up to @p to, as the cluster would with receivers that take everything.
/// Changes up to `past.at` say how things stood then, and `past.messages` who knew of it.
Result<void> replayMessages(const NotificationConfig &config, const PastAlerting &past, const std::vector<ReplayedChange> &changes,
                            qint64 to, const ReplayListener &listener);

} // namespace mdash
