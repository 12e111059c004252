#pragma once

#include "api/alertimport.h"
#include "base/json.h"
#include "features/alerting/routing/notificationconfig.h"

namespace mdash {

/// What one side told, by a hash of receiver, alert, its start and its status: repeats and further integrations add nothing.
using TrialMessages = std::map<QString, AlertTrialMessage>;

/// Adds what @p body of a webhook, of either side, says of each alert.
void addTrialMessages(TrialMessages &messages, const JsonValue &body, const QString &receiver, qint64 at);

/// Pairs what both sides told, and fills in the numbers and lists of the report. @p suffix follows names of contact points that were taken.
[[nodiscard]] AlertTrialReport compareTrial(const TrialMessages &ours, const TrialMessages &theirs, const NotificationConfig &config,
                                            const QString &suffix, qint64 now);

} // namespace mdash
