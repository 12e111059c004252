#pragma once

#include "api/nodereports.h"
#include "features/nodes/nodequestion.h"
#include "platform/feature/nodebase.h"

namespace mdash {

class LiveNode;
class NodeRounds;
class NodesStore;
class RunningQueries;

/// What this node says of itself when it is asked. One per worker.
class NodeAnswers
{
public:
    NodeAnswers(NodeBase &node, NodesStore &store, const LiveNode &live, const NodeRounds &rounds, RunningQueries &queries)
        : m_node(node), m_store(store), m_live(live), m_rounds(rounds), m_queries(queries)
    {}

    /// JSON: NodeReach, LiveFigures, NodeLogReport, NodeInside, NodeQueries, or whether a query was cancelled.
    [[nodiscard]] std::string answer(const NodeQuestion &question);

private:
    [[nodiscard]] NodeReach reach();
    [[nodiscard]] NodeLogReport log(const NodeQuestion &question) const;

    NodeBase &m_node;
    NodesStore &m_store;
    const LiveNode &m_live;
    const NodeRounds &m_rounds;
    RunningQueries &m_queries;
};

} // namespace mdash
