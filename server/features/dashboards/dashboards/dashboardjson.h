#pragma once

#include "features/dashboards/dashboards/dashboardsservice.h"

namespace mdash {

/// `{"meta":…,"dashboard":…}`; the dashboard is as storedDashboardAs() gives it, and fails as that does.
[[nodiscard]] Result<std::string> dashboardAnswer(const DashboardView &view, const Principal &caller, const QString &subUrl,
                                                  const QString &apiVersion);
/// Answer of a save.
[[nodiscard]] std::string savedAnswer(const SavedDashboard &saved, const QString &subUrl);
/// One version, without the data unless @p data is given.
void writeVersion(JsonWriter &json, const DashboardVersion &version, const QString &uid, const std::string *data);

} // namespace mdash
