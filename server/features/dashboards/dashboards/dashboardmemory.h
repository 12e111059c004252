#pragma once

#include "features/dashboards/dashboards/dashboardbodies.h"
#include "features/dashboards/dashboards/seendashboards.h"

namespace mdash {

/// What a node remembers of dashboards.
struct DashboardMemory
{
    DashboardBodies bodies;
    SeenDashboards seen;
    DashboardBodies answers{8u << 20}; // of GET, by DashboardView::reading in the version's place
};

} // namespace mdash
