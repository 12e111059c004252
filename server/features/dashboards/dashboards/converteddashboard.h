#pragma once

#include "features/dashboards/dashboards/dashboardbodies.h"

#include "base/error.h"

namespace mdash {

/// Converts @p stored to @p version, keeping its id, uid and version. An empty version means classic, and "stored" means unchanged. Fails
/// like dashboardSpecAs().
[[nodiscard]] Result<DashboardBodies::Body> storedDashboardAs(DashboardBodies::Body stored, const QString &version);

/// A DashboardConversion of @p flat, as JSON. Fails with InvalidInput unless @p to is classic, upgraded, v2 or stored.
[[nodiscard]] Result<std::string> conversionResponse(const std::string &flat, const QString &to);

} // namespace mdash
