#pragma once

#include "features/maintenance/checks/survivalstore.h"

namespace mdash {

/// The checks that also raise a cluster warning, because users are affected already, or will be without any failure.
inline constexpr QLatin1StringView publicUrlCheck{"public-url"}, notificationsCheck{"notifications"},
    databaseCertificateCheck{"database-certificate"};

[[nodiscard]] SurvivalReport survivalReportOf(const SurvivalFacts &facts);
[[nodiscard]] QStringList survivalCheckIds();
/// For the command line.
[[nodiscard]] QString survivalReportText(const SurvivalReport &report);

} // namespace mdash
