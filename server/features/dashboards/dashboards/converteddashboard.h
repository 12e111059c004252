#pragma once

#include "features/dashboards/dashboardbodies.h"

#include "base/error.h"

namespace mdash {

/// @p stored in @p version, with its id, uid and version: classic without one, unchanged for "stored". Fails as dashboardSpecAs().
[[nodiscard]] Result<DashboardBodies::Body> storedDashboardAs(DashboardBodies::Body stored, const QString &version);

/// A DashboardConversion of @p flat, as JSON. @p to is classic, upgraded, v2 or stored; else fails with InvalidInput.
[[nodiscard]] Result<std::string> conversionAnswer(const std::string &flat, const QString &to);

} // namespace mdash
