#pragma once

#include "base/json.h"
#include "features/alerting/legacy/alertchannelsstore.h"
#include "features/alerting/rules/alertrule.h"

namespace mdash {

/// Routes @p rule, whose UID must be set, to the default @p channels and to those that the block @p alert names. Notifications are sent
/// immediately, are not grouped with other rules, and repeat only if the channel has reminders.
void routeToChannels(AlertRule &rule, const JsonValue &alert, const std::vector<AlertChannel> &channels);

} // namespace mdash
