#pragma once

#include "features/maintenance/checks/survivalstore.h"

namespace mdash {

/// The checks that also raise a cluster warning, because users are already affected.
inline constexpr QLatin1StringView publicUrlCheck{"public-url"}, notificationsCheck{"notifications"};

[[nodiscard]] SurvivalReport survivalReportOf(const SurvivalFacts &facts);
[[nodiscard]] QStringList survivalCheckIds();
/// For the command line.
[[nodiscard]] QString survivalReportText(const SurvivalReport &report);

} // namespace mdash
