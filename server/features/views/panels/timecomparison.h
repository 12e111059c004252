#pragma once

#include "features/views/panels/queryplanner.h"

namespace mdash {

/// Repeats the queries of @p plan for the earlier period that the viewer or the panel's `timeCompare` asks for, if any.
void addTimeComparison(PanelPlan &plan, const PlanInput &input);

} // namespace mdash
