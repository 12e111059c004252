#pragma once

#include "features/dashboards/content/dashboardsstore.h"
#include "features/dashboards/dashboards/dashboardbodies.h"
#include "features/identity/permissions/callerrights.h"

namespace mdash {

/// A dashboard as one caller sees it.
struct DashboardView
{
    DashboardRecord record;
    std::vector<FolderEntry> folders; // that hold it, root first
    Right right = Right::None;
    QString createdBy, updatedBy; // logins; empty if the user is gone
    DashboardBodies::Body body; // the stored JSON with id, uid and version
    int reading = 0; // equal in the views that one look at the database gave; 0 in those that are not given twice
};

} // namespace mdash
