#include "features/maintenance/restart/restartroutes.h"

#include "base/try.h"
#include "features/maintenance/restart/restartplan.h"
#include "features/maintenance/tasks/tasksstore.h"
#include "features/operations/dbmigration/dbmigrationstore.h"
#include "features/operations/nodes/clusterrpcreplies.h"
#include "platform/cluster/nodeturnover.h"
#include "platform/work/workers.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void RestartRoutes::declare(Router &router)
{
    const Access admin = Access::serverAdmin();
    for (const char *path : {"/api/cluster/restart/plan", "/api/cluster/nodes/:id/restart/plan"})
        router.add({Method::Get, path, admin, 0, handler(this, &RestartRoutes::plan)}, OnCopy::Never);
    router.add(
        {Method::Post, "/api/cluster/restart", admin,
         Effect::command("cluster").worded(userText("auditAction.requestedRollingRestart", u"{actor} requested a rolling restart"_s)),
         1_KiB, handler(this, &RestartRoutes::start)});
    router.add({Method::Post, "/api/cluster/nodes/:id/restart", admin,
                Effect::command("node", "id")
                    .worded(userText("auditAction.requestedRestart", u"{actor} requested a restart of the node {name}"_s)),
                1_KiB, handler(this, &RestartRoutes::start)});
}

Reply RestartRoutes::afterPlan(const Request &request, UsePlan use)
{
    const StoredDbMigration migration = TRY(DbMigrationStore(m_database).find());
    if (migration.state == StoredDbMigration::State::Copying)
        return fail(ErrorCode::Conflict, userText("restart.migrating", u"A database migration is in progress; wait for it or cancel it"_s));
    TRY(TasksStore(m_database).requireNoneRunning());
    NodesStore store(m_database);
    ClusterState cluster = TRY(store.state());
    cluster = TRY(withoutRetiredNodes(cluster, store));
    const std::vector<ClusterNode> nodes = TRY(nodesToRestart(cluster, request.param("id")));
    std::optional<ConnectionLimit> connections;
    if (store.isShared())
        readTightestConnectionLimit(m_database).map([&](const ConnectionLimit &limit) { connections = limit; });
    ClusterRequest question{ClusterRequest::Kind::RestartPlan};
    for (const ClusterNode &node : nodes) {
        if (plansOwnRestart(node))
            question.to.append(node.id);
    }
    return continueOn(m_worker, responsesTo(m_rpc, question),
                      [cluster, nodes, connections, use = std::move(use)](const ClusterRpc::Responses &responses) {
                          std::map<QString, NodeRestartPlan> checks;
                          for (const ClusterNode &node : nodes) {
                              if (auto check = responseOfNode<NodeRestartPlan>(responses, node.id))
                                  checks.emplace(node.id, *std::move(check));
                          }
                          return use(cluster, restartPlanOf(cluster, nodes, checks, connections));
                      });
}

Reply RestartRoutes::plan(const Request &request, const Principal &)
{
    return afterPlan(request, [](const ClusterState &, const RestartPlan &made) { return Response::json(jsonOf(made)); });
}

/// The request needs no body, and a node that would not start is reported by a failed job.
Reply RestartRoutes::start(const Request &request, const Principal &caller)
{
    const auto body = request.json();
    const RestartRequest wanted = TRY(body && body->root().isObject() ? readBody<RestartRequest>(body->root()) : RestartRequest());
    const auto begin = [this, wanted, login = caller.login, isUnwanted = request.isUnwanted](const ClusterState &cluster,
                                                                                             const RestartPlan &made) -> Result<Response> {
        if (isUnwanted && *isUnwanted)
            return fail(ErrorCode::Conflict,
                        userText("restart.clientLeft", u"The client left during the checks, so nothing is restarted."_s));
        const TaskDetail detail = TRY(restartTaskOf(cluster, made, wanted.plan));
        const ClusterTask task = TRY(TasksStore(m_database).begin(ClusterTask::restart, login, detail));
        return Response::json(jsonOf(task), 202);
    };
    return afterPlan(request, begin);
}

} // namespace mdash
