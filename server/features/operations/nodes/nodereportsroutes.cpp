#include "api/queryreports.h"
#include "features/nodes/nodereportsfeature.h"
#include "features/nodes/nodesjson.h"
#include "features/nodes/querynumber.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<NodeQuestion> logQuestionIn(const Request &request)
{
    const auto limit = numberIn(request, "limit", 1'000, 1, 2'000);
    const auto after = numberIn(request, "after", 0, 0, std::numeric_limits<qint64>::max());
    if (!limit || !after)
        return tl::unexpected(limit ? after.error() : limit.error());
    const QString wanted = request.query("level").value_or(u"debug"_s);
    for (const auto &[level, name] : names<LogLevel>) {
        if (wanted.toStdString() == name)
            return NodeQuestion{.kind = NodeQuestion::Kind::Log, .after = *after, .limit = *limit, .level = level};
    }
    return fail(ErrorCode::InvalidInput, u"level is \"%1\", expected debug, info, warn or error"_s.arg(wanted));
}

} // namespace

void NodeReportsWorker::declare(Router &router)
{
    const Access reads = Access::to("cluster:read");
    router.add({Method::Get, "/api/cluster/reach", reads, 0,
                [this](const Request &, const Principal &) { return m_replies.reportOfAll<ClusterReach>({NodeQuestion::Kind::Reach}); }});
    router.add({Method::Get, "/api/cluster/live", reads, 0,
                [this](const Request &, const Principal &) { return m_replies.reportOfAll<ClusterLive>({NodeQuestion::Kind::Live}); }});
    router.add({Method::Get, "/api/cluster/queries", reads, 0, handler(this, &NodeReportsWorker::queries)});
    router.add({Method::Post, "/api/cluster/nodes/:id/queries/:query/cancel", Access::to("cluster:write"), 1_KiB,
                handler(this, &NodeReportsWorker::cancelQuery)});
    router.add({Method::Get, "/api/cluster/nodes/:id/log", reads, 0, handler(this, &NodeReportsWorker::log), WithoutDatabase::Remembers});
    router.add({Method::Get, "/api/cluster/nodes/:id/diagnostics", reads, 0, handler(this, &NodeReportsWorker::diagnostics)});
}

Reply NodeReportsWorker::askOne(const QString &nodeId, NodeQuestion question, std::function<Result<Response>(const std::string &)> respond)
{
    if (nodeId == m_node.nodeId)
        return respond(m_answers.answer(question)); // needs no database
    const auto node = m_nodes.living(nodeId);
    if (!node)
        return Result<Response>(tl::unexpected(node.error()));
    question.to = QStringList{nodeId};
    return m_replies.after(question, [name = node->name, respond](const NodeRounds::Answers &found) -> Result<Response> {
        if (found.empty())
            return fail(ErrorCode::Timeout, u"%1 did not answer: it is busy, cut off, or of an older release."_s.arg(name),
                        u"cluster.nodeSilent"_s);
        return respond(found.begin()->second);
    });
}

/// Only an organisation's administrators may read all its dashboards and rules, and so the texts of its queries.
Reply NodeReportsWorker::queries(const Request &, const Principal &caller)
{
    return m_replies.reportOfAll<ClusterQueries>({NodeQuestion::Kind::Queries, caller.role == OrgRole::Admin ? caller.orgId.value : 0});
}

Reply NodeReportsWorker::cancelQuery(const Request &request, const Principal &)
{
    const QString id = request.param("query").left(40);
    return askOne(request.param("id"), {.kind = NodeQuestion::Kind::CancelQuery, .subject = id},
                  [id](const std::string &wasRunning) -> Result<Response> {
                      if (wasRunning != "true")
                          return fail(ErrorCode::NotFound,
                                      u"query is \"%1\", expected the id of one that still runs on this node"_s.arg(id),
                                      u"cluster.queryNotFound"_s);
                      return Response::message("The query is cancelled");
                  });
}

Reply NodeReportsWorker::log(const Request &request, const Principal &)
{
    const auto question = logQuestionIn(request);
    if (!question)
        return Result<Response>(tl::unexpected(question.error()));
    return askOne(request.param("id"), *question, [](const std::string &lines) { return Response::json(lines); });
}

/// Of a node that is silent or gone it has what the database knows.
Reply NodeReportsWorker::diagnostics(const Request &request, const Principal &)
{
    constexpr qint64 newestEvents = 200;
    const QString id = request.param("id");
    const auto config = m_nodes.config(id);
    const auto overview = config.and_then([&](const NodeConfig &) { return m_nodes.overview(); });
    const auto events = overview.and_then([&](const ClusterOverview &) { return m_nodes.events({}, newestEvents); });
    if (!events)
        return Result<Response>(tl::unexpected(events.error()));
    const NodeDiagnostics stored{settingsReportOf(*config), clusterReportOf(*overview, m_node.nodeId), eventListOf(*events).events, {}};
    const QStringList asked = config->node.isLive() ? QStringList{id} : QStringList();
    return m_replies.after({.kind = NodeQuestion::Kind::Inside, .limit = 2'000, .to = asked},
                           [stored, id](const NodeRounds::Answers &found) {
                               NodeDiagnostics whole = stored;
                               whole.answer = answerOfNode<NodeInside>(found, id);
                               Response response = Response::json(jsonOf(whole));
                               response.header("Content-Disposition", R"(attachment; filename="diagnostics.json")");
                               return response;
                           });
}

} // namespace mdash
