#pragma once

#include "pages/alerting/routing/routingform.h"

namespace mdash::console {

[[nodiscard]] JsonTree blankMuteTiming();
void fillMuteTiming(RoutingForm &form, const JsonTree &draft);

} // namespace mdash::console
