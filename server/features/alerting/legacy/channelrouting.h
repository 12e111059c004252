#pragma once

#include "base/json.h"
#include "features/alerting/legacy/alertchannelsstore.h"
#include "features/alerting/rules/alertrule.h"

namespace mdash {

/// Has @p rule, which has its uid, told to the default ones of @p channels and to those that the block @p alert names: at once, in
/// messages of its own, and again only where a channel has reminders.
void routeToChannels(AlertRule &rule, const JsonValue &alert, const std::vector<AlertChannel> &channels);

} // namespace mdash
