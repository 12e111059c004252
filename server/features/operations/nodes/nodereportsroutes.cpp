#include "api/queryreports.h"
#include "base/try.h"
#include "features/operations/nodes/nodereportsfeature.h"
#include "features/operations/nodes/nodesjson.h"
#include "features/operations/nodes/querynumber.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<ClusterRequest> logRequestIn(const Request &request)
{
    const auto limit = TRY(numberIn(request, "limit", 1'000, 1, 2'000));
    const auto after = TRY(numberIn(request, "after", 0, 0, std::numeric_limits<qint64>::max()));
    const QString wanted = request.query("level").value_or(u"debug"_s);
    for (const auto &[level, name] : names<LogLevel>) {
        if (wanted.toStdString() == name)
            return ClusterRequest{.kind = ClusterRequest::Kind::Log, .after = after, .limit = limit, .level = level};
    }
    return fail(ErrorCode::InvalidInput,
                userText("nodes.invalidLogLevel", u"level is \"%1\", expected debug, info, warn or error"_s, wanted));
}

} // namespace

void NodeReportsWorker::declare(Router &router)
{
    const Access reads = Access::to("cluster:read");
    router.add({Method::Get, "/api/cluster/connectivity", reads, 0,
                [this](const Request &, const Principal &) {
                    return m_replies.reportOfAll<ClusterConnectivity>({ClusterRequest::Kind::Connectivity});
                }},
               OnCopy::Never);
    router.add({Method::Get, "/api/cluster/live", reads, 0,
                [this](const Request &, const Principal &) { return m_replies.reportOfAll<ClusterLive>({ClusterRequest::Kind::Live}); }},
               OnCopy::Never);
    router.add({Method::Get, "/api/cluster/queries", reads, 0, handler(this, &NodeReportsWorker::queries)}, OnCopy::Never);
    router.add({Method::Post, "/api/cluster/nodes/:id/queries/:query/cancel", Access::to("cluster:write"),
                Effect::writes({"node", "id"})
                    .worded(userText("auditAction.cancelledQueryNode", u"{actor} cancelled a query on the node {name}"_s)),
                1_KiB, handler(this, &NodeReportsWorker::cancelQuery)});
    router.add({Method::Get, "/api/cluster/nodes/:id/log", reads, 0, handler(this, &NodeReportsWorker::log), WithoutDatabase::Remembers},
               OnCopy::Never);
    router.add({Method::Get, "/api/cluster/nodes/:id/diagnostics", reads, 0, handler(this, &NodeReportsWorker::diagnostics)},
               OnCopy::Never);
}

Reply NodeReportsWorker::requestFromNode(const QString &nodeId, ClusterRequest rpcRequest,
                                         std::function<Result<Response>(const std::string &)> respond)
{
    if (nodeId == m_node.nodeId)
        return respond(m_responses.handle(rpcRequest)); // needs no database
    const auto node = TRY(m_nodes.living(nodeId));
    rpcRequest.to = QStringList{nodeId};
    return m_replies.after(rpcRequest, [name = node.name, respond](const ClusterRpc::Responses &found) -> Result<Response> {
        if (found.empty())
            return fail(ErrorCode::Timeout, userText("nodes.namedNoResponse", u"%1 did not respond: it is busy or disconnected."_s, name),
                        u"cluster.nodeSilent"_s);
        return respond(found.begin()->second);
    });
}

/// Query texts are shown only to the organisation's administrators, because only they may read all its dashboards and rules.
Reply NodeReportsWorker::queries(const Request &, const Principal &caller)
{
    return m_replies.reportOfAll<ClusterQueries>({ClusterRequest::Kind::Queries, caller.role == OrgRole::Admin ? caller.orgId.value : 0});
}

Reply NodeReportsWorker::cancelQuery(const Request &request, const Principal &)
{
    const QString id = request.param("query").left(40);
    return requestFromNode(request.param("id"), {.kind = ClusterRequest::Kind::CancelQuery, .subject = id},
                           [id](const std::string &wasRunning) -> Result<Response> {
                               if (wasRunning != "true")
                                   return fail(ErrorCode::NotFound,
                                               userText("nodes.queryNotRunning",
                                                        u"query is \"%1\", expected the id of a query that is running on this node"_s, id),
                                               u"cluster.queryNotFound"_s);
                               return Response::message("Query cancelled");
                           });
}

Reply NodeReportsWorker::log(const Request &request, const Principal &)
{
    const auto rpcRequest = TRY(logRequestIn(request));
    return requestFromNode(request.param("id"), rpcRequest, [](const std::string &lines) { return Response::json(lines); });
}

/// For a node that is unresponsive or gone, the report contains only what is stored in the database.
Reply NodeReportsWorker::diagnostics(const Request &request, const Principal &)
{
    constexpr qint64 newestEvents = 200;
    const QString id = request.param("id");
    const auto config = TRY(m_nodes.config(id));
    const auto overview = TRY(m_nodes.overview());
    const auto events = TRY(m_nodes.events({}, newestEvents));
    const NodeDiagnostics stored{settingsReportOf(config), clusterReportOf(overview, m_node.nodeId), eventListOf(events).events, {}};
    const QStringList requested = config.node.isLive() ? QStringList{id} : QStringList();
    return m_replies.after({.kind = ClusterRequest::Kind::Diagnostics, .limit = 2'000, .to = requested},
                           [stored, id](const ClusterRpc::Responses &found) {
                               NodeDiagnostics whole = stored;
                               whole.result = responseOfNode<NodeInternals>(found, id);
                               Response response = Response::json(jsonOf(whole));
                               response.header("Content-Disposition", R"(attachment; filename="diagnostics.json")");
                               return response;
                           });
}

} // namespace mdash
