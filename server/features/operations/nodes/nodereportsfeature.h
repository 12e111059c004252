#pragma once

#include "features/live/livefeature.h"
#include "features/nodes/nodeanswers.h"
#include "features/nodes/nodesfeature.h"
#include "features/nodes/roundreplies.h"

namespace mdash {

/// The routes below /api/cluster that ask nodes.
class NodeReportsWorker
{
public:
    using Needs = Uses<LiveNode, QueriesNode, NodeRounds, NodesWorker>;
    NodeReportsWorker(WorkerBase &worker, Needs needs)
        : m_answers(worker.node, needs.get<NodesWorker>().store, needs.get<LiveNode>(), needs.get<NodeRounds>(),
                    needs.get<QueriesNode>().running()),
          m_replies(worker, needs.get<NodeRounds>()), m_node(worker.node), m_nodes(needs.get<NodesWorker>().service)
    {}
    void declare(Router &router); // nodereportsroutes.cpp
    void answer(const NodeQuestion &question, const TellAnswer &tell) { tell(m_answers.answer(question)); }

private:
    Reply queries(const Request &request, const Principal &caller);
    Reply cancelQuery(const Request &request, const Principal &caller);
    Reply log(const Request &request, const Principal &caller);
    Reply diagnostics(const Request &request, const Principal &caller);
    Reply askOne(const QString &nodeId, NodeQuestion question, std::function<Result<Response>(const std::string &)> respond);

    NodeAnswers m_answers;
    RoundReplies m_replies;
    NodeBase &m_node;
    NodesService &m_nodes;
};

using NodeReportsNode = AnsweringNode<NodeReportsWorker, NodeQuestion::Kind::Reach, NodeQuestion::Kind::Live, NodeQuestion::Kind::Log,
                                      NodeQuestion::Kind::Inside, NodeQuestion::Kind::Queries, NodeQuestion::Kind::CancelQuery>;

} // namespace mdash
