#pragma once

#include "features/maintenance/checks/survivalstore.h"

namespace mdash {

struct CheckVerdict
{
    CheckState state = CheckState::Unknown;
    UserText evidence, advice{};
    bool isGoodAsFarAsSeen = false; // unknown only because the rest lies outside the nodes' view
    QStringList subjects{}; // what has failed, if a second failure must be notified beside the first
};

// nodeverdicts.cpp
[[nodiscard]] CheckVerdict judgeNodeCount(const SurvivalFacts &facts);
[[nodiscard]] CheckVerdict peersUnreached(const QString &node, const QString &peers);
[[nodiscard]] CheckVerdict judgeOutageReadiness(const SurvivalFacts &facts);
[[nodiscard]] CheckVerdict judgeNotifications(const SurvivalFacts &facts);

// balancerverdicts.cpp
/// Bad with @p advice if a certificate that is valid until @p expiresAt needs to be renewed.
[[nodiscard]] CheckVerdict judgeExpiry(qint64 expiresAt, qint64 now, const UserText &advice);
[[nodiscard]] CheckVerdict judgePublicUrl(const SurvivalFacts &facts);
[[nodiscard]] CheckVerdict judgeCertificate(const SurvivalFacts &facts);
[[nodiscard]] CheckVerdict publicUrlFailure(const QString &url, const UserText &error);
[[nodiscard]] CheckVerdict strangerAtPublicUrl(const QString &url);
[[nodiscard]] CheckVerdict installationSharesUrl(const QString &url);
[[nodiscard]] CheckVerdict drainIgnored(const QString &node);

// databaseverdicts.cpp
/// Its role and lag, as a sentence.
[[nodiscard]] UserText describeStandbys(qint64 connected);
[[nodiscard]] UserText describeHost(const DatabaseHost &host);
/// Bad if one of @p hosts accepts writes beside the primary.
[[nodiscard]] CheckVerdict twoWritableServers(const std::vector<DatabaseHost> &hosts);
[[nodiscard]] CheckVerdict judgeStandbys(const SurvivalFacts &facts);
inline constexpr QLatin1StringView failoverCheck{"failover"};
/// The worst report of the nodes that reach the primary's Patroni, or else of any node. Nothing if no node is told of Patroni.
[[nodiscard]] std::optional<PatroniReport> patroniReportOf(const SurvivalFacts &facts);
[[nodiscard]] CheckVerdict judgeFailover(const SurvivalFacts &facts);
[[nodiscard]] CheckVerdict judgeSynchronousCommits(const SurvivalFacts &facts);
[[nodiscard]] CheckVerdict judgeReplicationLag(const SurvivalFacts &facts);
[[nodiscard]] CheckVerdict judgeConnections(const SurvivalFacts &facts);
[[nodiscard]] CheckVerdict judgeDatabaseCertificate(const SurvivalFacts &facts);
[[nodiscard]] CheckVerdict judgeBackup(const SurvivalFacts &facts);

/// The names of the nodes for which @p matches is true, separated by commas.
[[nodiscard]] QString nodeNamesWhere(const SurvivalFacts &facts, const std::function<bool(const CheckedNode &)> &matches);
[[nodiscard]] CheckVerdict notProbedYet();

} // namespace mdash
