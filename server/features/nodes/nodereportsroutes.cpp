#include "api/describedjson.h"
#include "features/nodes/nodereportsfeature.h"
#include "features/nodes/nodesjson.h"
#include "features/nodes/querynumber.h"
#include "platform/work/executor.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using NodeAnswersById = NodeRounds::Answers;

/// The reply to a request that waits for a round.
struct RoundReply
{
    QFuture<Result<Response>> future;
    NodeRounds::Done done;
};

RoundReply replyAfterRound(NodeBase &node, std::function<Result<Response>(const NodeAnswersById &)> respond)
{
    const auto promise = std::make_shared<QPromise<NodeAnswersById>>();
    promise->start();
    return {thenOn(node.workers.executor(), promise->future(), std::move(respond)), [promise](NodeAnswersById answers) {
                promise->addResult(std::move(answers));
                promise->finish();
            }};
}

template<class Answer>
std::optional<Answer> answerOfNode(const NodeAnswersById &answers, const QString &nodeId)
{
    const auto found = answers.find(nodeId);
    auto answer = readAnswer<Answer>(found == answers.end() ? std::string_view() : found->second);
    return answer ? std::optional(*std::move(answer)) : std::nullopt;
}

/// A report with all live nodes and this one, and no answer yet.
template<class Report>
Result<Report> reportOfLiveNodes(NodesStore &store, const NodeBase &self)
{
    return store.state().map([&](const ClusterState &state) {
        Report report;
        for (const ClusterNode &node : state.nodes) {
            if (node.isLive() || node.id == self.nodeId)
                report.nodes.push_back({node.id, node.name, {}});
        }
        return report;
    });
}

template<class Report>
NodeQuestion questionToNodesOf(const Report &report, NodeQuestion::Kind kind)
{
    NodeQuestion question{kind};
    for (const auto &node : report.nodes)
        question.to.append(node.id);
    return question;
}

template<class Report>
RoundReply replyWithAnswers(NodeBase &self, const Report &empty)
{
    return replyAfterRound(self, [empty](const NodeAnswersById &answers) {
        Report report = empty;
        for (auto &node : report.nodes)
            node.answer = answerOfNode<typename decltype(node.answer)::value_type>(answers, node.id);
        return Response::json(jsonOf(report));
    });
}

Result<NodeQuestion> logQuestionIn(const Request &request)
{
    const auto limit = numberIn(request, "limit", 1'000, 1, 2'000);
    const auto after = numberIn(request, "after", 0, 0, std::numeric_limits<qint64>::max());
    if (!limit || !after)
        return tl::unexpected(limit ? after.error() : limit.error());
    const QString wanted = request.query("level").value_or(u"debug"_s);
    for (const auto &[level, name] : names<LogLevel>) {
        if (wanted.toStdString() == name)
            return NodeQuestion{
                .kind = NodeQuestion::Kind::Log, .after = *after, .limit = *limit, .level = level, .to = {request.param("id")}};
    }
    return fail(ErrorCode::InvalidInput, u"level is \"%1\", expected debug, info, warn or error"_s.arg(wanted));
}

} // namespace

void NodeReportsWorker::declare(Router &router)
{
    const Access reads = Access::to("cluster:read");
    router.add({Method::Get, "/api/cluster/reach", reads, 0, [this](const Request &, const Principal &) { return reach(); }});
    router.add({Method::Get, "/api/cluster/live", reads, 0, [this](const Request &, const Principal &) { return live(); }});
    router.add({Method::Get, "/api/cluster/nodes/:id/log", reads, 0,
                [this](const Request &request, const Principal &) { return log(request); }, WithoutDatabase::Remembers});
    router.add({Method::Get, "/api/cluster/nodes/:id/diagnostics", reads, 0,
                [this](const Request &request, const Principal &) { return diagnostics(request); }});
}

/// First each node speaks once; then each can say whom it has heard.
Reply NodeReportsWorker::reach()
{
    const auto report = reportOfLiveNodes<ClusterReach>(m_nodes.store, m_node);
    if (!report)
        return Result<Response>(tl::unexpected(report.error()));
    const RoundReply reply = replyWithAnswers(m_node, *report);
    m_reports.ask(questionToNodesOf(*report, NodeQuestion::Kind::RollCall),
                  [&reports = m_reports, self = m_node.nodeId, done = reply.done](const NodeAnswersById &present) {
                      NodeQuestion question{.kind = NodeQuestion::Kind::Reach, .to = {self}};
                      for (const auto &[id, answer] : present)
                          question.to.append(id);
                      question.to.removeDuplicates();
                      reports.ask(question, done);
                  });
    return reply.future;
}

Reply NodeReportsWorker::live()
{
    const auto report = reportOfLiveNodes<ClusterLive>(m_nodes.store, m_node);
    if (!report)
        return Result<Response>(tl::unexpected(report.error()));
    const RoundReply reply = replyWithAnswers(m_node, *report);
    m_reports.ask(questionToNodesOf(*report, NodeQuestion::Kind::Live), reply.done);
    return reply.future;
}

Reply NodeReportsWorker::log(const Request &request)
{
    const auto question = logQuestionIn(request);
    if (question && question->to == QStringList{m_node.nodeId})
        return Result<Response>(Response::json(answers.answer(*question))); // needs no database
    const auto node = question.and_then([&](const NodeQuestion &) { return m_nodes.service.living(request.param("id")); });
    if (!node)
        return Result<Response>(tl::unexpected(node.error()));
    const RoundReply reply = replyAfterRound(m_node, [name = node->name](const NodeAnswersById &found) -> Result<Response> {
        if (found.empty())
            return fail(ErrorCode::Timeout, u"%1 did not answer: it is busy, cut off, or of an older release."_s.arg(name),
                        u"cluster.nodeSilent"_s);
        return Response::json(found.begin()->second);
    });
    m_reports.ask(*question, reply.done);
    return reply.future;
}

/// Of a node that is silent or gone it has what the database knows.
Reply NodeReportsWorker::diagnostics(const Request &request)
{
    constexpr qint64 newestEvents = 200;
    const QString id = request.param("id");
    const auto config = m_nodes.service.config(id);
    const auto overview = config.and_then([&](const NodeConfig &) { return m_nodes.service.overview(); });
    const auto events = overview.and_then([&](const ClusterOverview &) { return m_nodes.service.events({}, newestEvents); });
    if (!events)
        return Result<Response>(tl::unexpected(events.error()));
    const NodeDiagnostics stored{settingsReportOf(*config), clusterReportOf(*overview, m_node.nodeId), eventListOf(*events).events, {}};
    const RoundReply reply = replyAfterRound(m_node, [stored, id](const NodeAnswersById &found) {
        NodeDiagnostics whole = stored;
        whole.answer = answerOfNode<NodeInside>(found, id);
        Response response = Response::json(jsonOf(whole));
        response.header("Content-Disposition", R"(attachment; filename="diagnostics.json")");
        return response;
    });
    if (config->node.isLive())
        m_reports.ask({.kind = NodeQuestion::Kind::Inside, .limit = 2'000, .to = {id}}, reply.done);
    else
        reply.done({});
    return reply.future;
}

} // namespace mdash
