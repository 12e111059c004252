#pragma once

#include "api/nodereports.h"
#include "platform/feature/nodebase.h"
#include "platform/feature/recentlog.h"

namespace mdash {

class LiveNode;
class NodeRounds;
class NodesStore;

/// What one node asks of others.
struct NodeQuestion
{
    enum class Kind { RollCall, Reach, Live, Log, Inside };

    Kind kind = Kind::RollCall;
    qint64 after = 0, limit = 1'000; // of the log
    LogLevel level = LogLevel::Debug;
    QString round{}, from{};
    QStringList to{}; // ids
};
template<>
inline constexpr auto names<NodeQuestion::Kind> =
    std::array{named(NodeQuestion::Kind::RollCall, "roll-call"), named(NodeQuestion::Kind::Reach, "reach"),
               named(NodeQuestion::Kind::Live, "live"), named(NodeQuestion::Kind::Log, "log"), named(NodeQuestion::Kind::Inside, "inside")};
template<>
inline constexpr auto names<LogLevel> = std::array{named(LogLevel::Debug, logLevelNames[0]), named(LogLevel::Info, logLevelNames[1]),
                                                   named(LogLevel::Warn, logLevelNames[2]), named(LogLevel::Error, logLevelNames[3])};
template<>
inline constexpr auto members<NodeQuestion> =
    std::tuple{member("kind", &NodeQuestion::kind),   member("after", &NodeQuestion::after), member("limit", &NodeQuestion::limit),
               member("level", &NodeQuestion::level), member("round", &NodeQuestion::round), member("from", &NodeQuestion::from),
               member("to", &NodeQuestion::to)};

/// What this node says of itself when it is asked. One per worker.
class NodeAnswers
{
public:
    NodeAnswers(NodeBase &node, NodesStore &store, const LiveNode &live, const NodeRounds &rounds)
        : m_node(node), m_store(store), m_live(live), m_rounds(rounds)
    {}

    /// JSON: NodeReach, LiveFigures, NodeLogReport or NodeInside.
    [[nodiscard]] std::string answer(const NodeQuestion &question);

private:
    [[nodiscard]] NodeReach reach();
    [[nodiscard]] NodeLogReport log(const NodeQuestion &question) const;

    NodeBase &m_node;
    NodesStore &m_store;
    const LiveNode &m_live;
    const NodeRounds &m_rounds;
};

} // namespace mdash
