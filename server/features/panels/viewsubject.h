#pragma once

#include "features/panels/modelcache.h"
#include "features/panels/panelsources.h"
#include "features/panels/viewrequest.h"
#include "panels/variables/builtins.h"

namespace mdash {

/// Who looks at what.
struct ViewSubject
{
    Principal caller;
    StoredDashboard stored;
    LoadedDashboardPtr dashboard;
    ViewRequest request;
    TimeRange range;
    QTimeZone zone = QTimeZone::utc();
    std::string rawFrom, rawTo;
    bool mayQuery = false; // may send query text, so that what he types is trusted
    QString orgName;       // if the dashboard names it
    std::vector<MissingSource> missingSources{};
};

/// First day of the week of the dashboard, else of its reader, else Monday.
[[nodiscard]] Qt::DayOfWeek weekStartOf(const DashboardModel &model, const ViewRequest &request);

/// What the built-in names of a view stand for.
[[nodiscard]] BuiltInValues builtInsOf(const ViewSubject &subject);

} // namespace mdash
