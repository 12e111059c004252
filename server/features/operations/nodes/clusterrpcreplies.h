#pragma once

#include "api/describedjson.h"
#include "api/nodereports.h"
#include "features/nodes/noderounds.h"
#include "features/queries/sourceloads.h"
#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

/// None if that node is silent, or is not understood.
template<class Answer>
[[nodiscard]] std::optional<Answer> answerOfNode(const NodeRounds::Answers &answers, const QString &nodeId)
{
    const auto found = answers.find(nodeId);
    auto answer = readAnswer<Answer>(found == answers.end() ? std::string_view() : found->second);
    return answer ? std::optional(*std::move(answer)) : std::nullopt;
}

/// What a node answers that was asked to try another server; with @p ms if that was timed.
[[nodiscard]] std::string healthAnswerOf(bool isWell, const QString &message, std::optional<double> ms = {},
                                         const SourceLoads::Load &load = {});

/// Replies to requests that wait for a round, holding no worker. One per worker.
class RoundReplies
{
public:
    RoundReplies(WorkerBase &worker, NodeRounds &rounds) : m_node(worker.node), m_database(worker.database), m_rounds(rounds) {}

    /// What @p respond makes of the answers of the nodes in `question.to`.
    [[nodiscard]] Reply after(NodeQuestion question, std::function<Result<Response>(const NodeRounds::Answers &)> respond);
    /// A Report with `nodes`: the `id` and `name` of each live node, and its `answer` unless it is silent.
    template<class Report>
    [[nodiscard]] Reply reportOfAll(NodeQuestion question)
    {
        return afterAll(std::move(question), [](const std::vector<NamedNode> &nodes, const NodeRounds::Answers &answers) {
            Report report;
            using Answer = typename decltype(report.nodes.front().answer)::value_type;
            for (const NamedNode &node : nodes)
                report.nodes.push_back({node.id, node.name, answerOfNode<Answer>(answers, node.id)});
            return jsonOf(report);
        });
    }
    /// A SourceHealthReport, of answers by healthAnswerOf().
    [[nodiscard]] Reply healthOfAll(NodeQuestion question);

private:
    using WriteReport = std::function<std::string(const std::vector<NamedNode> &, const NodeRounds::Answers &)>;
    [[nodiscard]] Reply afterAll(NodeQuestion question, WriteReport write);

    NodeBase &m_node;
    Database &m_database;
    NodeRounds &m_rounds;
};

} // namespace mdash
