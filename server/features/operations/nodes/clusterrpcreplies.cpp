#include "features/nodes/roundreplies.h"

#include "api/sourcereports.h"
#include "platform/cluster/nodesstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::string healthAnswerOf(bool isWell, const QString &message, std::optional<double> ms, const SourceLoads::Load &load)
{
    return jsonOf(SourceHealthAtNode{
        {}, isWell ? u"OK"_s : u"ERROR"_s, message.left(1'000).remove(QChar::Null), ms, load.queries, load.errors, load.p95Ms});
}

Reply RoundReplies::after(NodeQuestion question, std::function<Result<Response>(const NodeRounds::Answers &)> respond)
{
    const auto promise = std::make_shared<QPromise<NodeRounds::Answers>>();
    promise->start();
    const auto reply = thenOn(m_node.workers.executor(), promise->future(), std::move(respond));
    m_rounds.ask(std::move(question), [promise](NodeRounds::Answers answers) {
        promise->addResult(std::move(answers));
        promise->finish();
    });
    return reply;
}

Reply RoundReplies::afterAll(NodeQuestion question, WriteReport write)
{
    const auto cluster = NodesStore(m_database).state();
    if (!cluster)
        return Result<Response>(tl::unexpected(cluster.error()));
    std::vector<NamedNode> nodes;
    for (const ClusterNode &node : cluster->nodes) {
        if (!node.isLive() && node.id != m_node.nodeId)
            continue;
        nodes.push_back({node.id, node.name});
        question.to.append(node.id);
    }
    return after(std::move(question),
                 [nodes, write = std::move(write)](const NodeRounds::Answers &answers) { return Response::json(write(nodes, answers)); });
}

Reply RoundReplies::healthOfAll(NodeQuestion question)
{
    return afterAll(std::move(question), [](const std::vector<NamedNode> &nodes, const NodeRounds::Answers &answers) {
        const SourceHealthAtNode silent{{}, u"SILENT"_s, u"The node did not answer: it is busy, cut off, or of an older release."_s};
        SourceHealthReport report;
        for (const NamedNode &node : nodes)
            report.nodes.emplace_back(answerOfNode<SourceHealthAtNode>(answers, node.id).value_or(silent)).name = node.name;
        std::ranges::sort(report.nodes, {}, &SourceHealthAtNode::name);
        return jsonOf(report);
    });
}

} // namespace mdash
