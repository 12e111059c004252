#pragma once

#include "platform/storage/serverfacts.h"

namespace mdash {

/// What one of `[database] host` has turned out to be.
struct SurveyedHost
{
    ServerFacts server;
    std::optional<ConnectFailure> failure{}; // of the connection; nothing else is known then
    StoredMembers members{};
    QString position{}; // see readStandbyPosition()
    Standing standing = Standing::Unknown;
    bool isHeldBack = false; // see Succession::isHeldBack()
    bool isChosen = false; // as the primary, which may be read-only
};

/// Asks all hosts and peers at once, and the load balancer if the process starts or has lost its server,
/// and updates `options.succession`, which must exist. Writes to no database. Blocks.
[[nodiscard]] std::vector<SurveyedHost> surveyHosts(const DatabaseOptions &options);

/// Clearly newer, because hosts are not read at the same instant.
[[nodiscard]] bool hasNewerHeartbeats(const SurveyedHost &host, const SurveyedHost &other);

/// Marks the host that the cluster should use, if there is one. @p inUse is preferred among equals.
void choosePrimary(std::vector<SurveyedHost> &hosts, const std::optional<ServerFacts> &inUse);

} // namespace mdash
