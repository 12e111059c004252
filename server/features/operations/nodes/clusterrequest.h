#pragma once

#include "api/described.h"
#include "platform/feature/recentlog.h"

#include <QStringList>

#include <functional>

namespace mdash {

/// What one node asks of others. A node that does not know its kind says nothing.
struct NodeQuestion
{
    enum class Kind { RollCall, Reach, Live, Log, Inside, Queries, CancelQuery, SourceHealth, ReceiverTest, ReceiverReach };

    Kind kind = Kind::RollCall;
    qint64 orgId = 0;
    QString subject{}; // the uid of a data source or an integration, the id of a query
    qint64 after = 0, limit = 1'000; // of the log
    LogLevel level = LogLevel::Debug;
    QString round{}, from{};
    QStringList to{}; // ids
    bool showsFailureReasons = false; // a server administrator wants to know
};
template<>
inline constexpr auto names<NodeQuestion::Kind> = std::array{named(NodeQuestion::Kind::RollCall, "roll-call"),
                                                             named(NodeQuestion::Kind::Reach, "reach"),
                                                             named(NodeQuestion::Kind::Live, "live"),
                                                             named(NodeQuestion::Kind::Log, "log"),
                                                             named(NodeQuestion::Kind::Inside, "inside"),
                                                             named(NodeQuestion::Kind::Queries, "queries"),
                                                             named(NodeQuestion::Kind::CancelQuery, "cancel-query"),
                                                             named(NodeQuestion::Kind::SourceHealth, "source-health"),
                                                             named(NodeQuestion::Kind::ReceiverTest, "receiver-test"),
                                                             named(NodeQuestion::Kind::ReceiverReach, "receiver-reach")};
template<>
inline constexpr auto names<LogLevel> = std::array{named(LogLevel::Debug, logLevelNames[0]), named(LogLevel::Info, logLevelNames[1]),
                                                   named(LogLevel::Warn, logLevelNames[2]), named(LogLevel::Error, logLevelNames[3])};
template<>
inline constexpr auto members<NodeQuestion> =
    std::tuple{member("kind", &NodeQuestion::kind),       sparse("orgId", &NodeQuestion::orgId),
               sparse("subject", &NodeQuestion::subject), member("after", &NodeQuestion::after),
               member("limit", &NodeQuestion::limit),     member("level", &NodeQuestion::level),
               member("round", &NodeQuestion::round),     member("from", &NodeQuestion::from),
               member("to", &NodeQuestion::to),           sparse("showsFailureReasons", &NodeQuestion::showsFailureReasons)};

/// Takes a node's answer as JSON: once, on any thread, also after the node has stopped.
using TellAnswer = std::function<void(std::string)>;

} // namespace mdash
