#pragma once

#include "api/codec/described.h"
#include "platform/feature/recentlog.h"

#include <QStringList>

#include <functional>

namespace mdash {

/// A request from one node to others. A node does not respond to a kind that it does not support.
struct ClusterRequest
{
    enum class Kind {
        Ping,
        Connectivity,
        Live,
        Log,
        Diagnostics,
        Queries,
        CancelQuery,
        SourceHealth,
        ReceiverTest,
        ReceiverConnectivity,
        SignInConnectivity,
        PeerConnectivity,
        RestartPlan
    };

    Kind kind = Kind::Ping;
    qint64 orgId = 0;
    QString subject{}; // the uid of a data source or an integration, or the id of a query
    qint64 after = 0, limit = 1'000; // for log requests
    LogLevel level = LogLevel::Debug;
    QString call{}, from{};
    QStringList to{}; // ids
    bool showsFailureReasons = false; // set for server administrators
    qint64 sessionId = 0; // the caller's, for a data source with oauthPassThru
};
template<>
inline constexpr auto names<ClusterRequest::Kind> = std::array{named(ClusterRequest::Kind::Ping, "roll-call"),
                                                               named(ClusterRequest::Kind::Connectivity, "reach"),
                                                               named(ClusterRequest::Kind::Live, "live"),
                                                               named(ClusterRequest::Kind::Log, "log"),
                                                               named(ClusterRequest::Kind::Diagnostics, "inside"),
                                                               named(ClusterRequest::Kind::Queries, "queries"),
                                                               named(ClusterRequest::Kind::CancelQuery, "cancel-query"),
                                                               named(ClusterRequest::Kind::SourceHealth, "source-health"),
                                                               named(ClusterRequest::Kind::ReceiverTest, "receiver-test"),
                                                               named(ClusterRequest::Kind::ReceiverConnectivity, "receiver-reach"),
                                                               named(ClusterRequest::Kind::SignInConnectivity, "sign-in-connectivity"),
                                                               named(ClusterRequest::Kind::PeerConnectivity, "peer-connectivity"),
                                                               named(ClusterRequest::Kind::RestartPlan, "restart-plan")};
template<>
inline constexpr auto names<LogLevel> = std::array{named(LogLevel::Debug, logLevelNames[0]), named(LogLevel::Info, logLevelNames[1]),
                                                   named(LogLevel::Warn, logLevelNames[2]), named(LogLevel::Error, logLevelNames[3])};
template<>
inline constexpr auto members<ClusterRequest> = MemberList{member("kind", &ClusterRequest::kind),
                                                           sparse("orgId", &ClusterRequest::orgId),
                                                           sparse("subject", &ClusterRequest::subject),
                                                           member("after", &ClusterRequest::after),
                                                           member("limit", &ClusterRequest::limit),
                                                           member("level", &ClusterRequest::level),
                                                           member("round", &ClusterRequest::call),
                                                           member("from", &ClusterRequest::from),
                                                           member("to", &ClusterRequest::to),
                                                           sparse("showsFailureReasons", &ClusterRequest::showsFailureReasons),
                                                           sparse("sessionId", &ClusterRequest::sessionId)};

/// Receives a node's response as JSON. Call once, on any thread. May be called after the node has stopped.
using RespondCallback = std::function<void(std::string)>;

} // namespace mdash
