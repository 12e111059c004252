#pragma once

#include "features/live/livefeature.h"
#include "features/nodes/nodeanswers.h"
#include "features/nodes/noderounds.h"
#include "features/nodes/nodesfeature.h"

namespace mdash {

class NodeReportsWorker;

/// Asks nodes what only they know, and answers when this one is asked. Both travel as live messages do, so nothing of it is kept.
class NodeReportsNode
{
public:
    using Needs = Uses<LiveNode>;
    using Worker = NodeReportsWorker;

    NodeReportsNode(NodeBase &node, Needs needs);
    void attach(PostTo<Worker> post) { m_post = std::move(post); }
    void tick() { rounds.endLate(); }

    /// Of the nodes in `question.to`, at least one, which may be this one.
    void ask(NodeQuestion question, NodeRounds::Done done);

    NodeRounds rounds;

private:
    void answerIfAsked(const NodeQuestion &question);
    void takeQuestion(const std::string &text);
    void takeAnswer(std::string_view text);

    NodeBase &m_node;
    LiveNode &m_live;
    PostTo<Worker> m_post;
};

/// The routes below /api/cluster that ask nodes.
class NodeReportsWorker
{
public:
    using Needs = Uses<LiveNode, NodeReportsNode, NodesWorker>;
    NodeReportsWorker(WorkerBase &worker, Needs needs)
        : answers(worker.node, needs.get<NodesWorker>().store, needs.get<LiveNode>(), needs.get<NodeReportsNode>().rounds),
          m_node(worker.node), m_reports(needs.get<NodeReportsNode>()), m_nodes(needs.get<NodesWorker>())
    {}
    void declare(Router &router); // nodereportsroutes.cpp

    NodeAnswers answers;

private:
    Reply reach();
    Reply live();
    Reply log(const Request &request);
    Reply diagnostics(const Request &request);

    NodeBase &m_node;
    NodeReportsNode &m_reports;
    NodesWorker &m_nodes;
};

} // namespace mdash
