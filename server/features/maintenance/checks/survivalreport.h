#pragma once

#include "features/maintenance/checks/survivalstore.h"

namespace mdash {

inline constexpr QLatin1StringView nodesCheck{"nodes"};
/// The checks that also raise a cluster warning, because users are affected already, or will be without any failure.
inline constexpr QLatin1StringView publicUrlCheck{"public-url"}, notificationsCheck{"notifications"},
    databaseCertificateCheck{"database-certificate"}, connectionsCheck{"connections"};

struct JudgedCheck
{
    SurvivalCheck check;
    QString group;
    QStringList warnings; // the kinds that state the same fact
    bool isGoodAsFarAsSeen = false; // see CheckVerdict
    QStringList subjects{}; // likewise
};
/// The checks that apply to this cluster.
[[nodiscard]] std::vector<JudgedCheck> judgedChecksOf(const SurvivalFacts &facts);

[[nodiscard]] SurvivalReport survivalReportOf(const SurvivalFacts &facts);
[[nodiscard]] QStringList survivalCheckIds();
/// For the command line.
[[nodiscard]] QString checkLineText(const QString &state, const QString &id, const UserText &evidence, const UserText &advice);
[[nodiscard]] QString survivalReportText(const SurvivalReport &report);

} // namespace mdash
