#pragma once

#include "pages/alerting/routing/routingform.h"

namespace mdash::console {

[[nodiscard]] JsonTree blankTiming();
void fillTiming(RoutingForm &form, const JsonTree &draft);

} // namespace mdash::console
