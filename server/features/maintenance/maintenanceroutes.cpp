#include "features/alerting/history/alerthistoryfeature.h"
#include "features/maintenance/hastatus/hastatusstore.h"
#include "features/maintenance/maintenancefeature.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/maintenance/chain/chainreport.h"
#include "features/maintenance/chain/timelinestore.h"
#include "features/maintenance/checks/survivalreport.h"
#include "platform/cluster/nodesstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

MaintenanceWorker::MaintenanceWorker(WorkerBase &worker, Dependencies deps)
    : database(worker.database), alerts(worker.database, deps.get<AlertingWorker>().configs), m_node(worker.node),
      m_maintenance(deps.get<MaintenanceNode>()), m_restarts(worker, deps.get<ClusterRpc>()), m_problems(worker)
{}

void MaintenanceWorker::declare(Router &router)
{
    using Self = MaintenanceWorker;
    const Access reads = Access::to("cluster:read"), writes = Access::to("cluster:write");
    router.add({Method::Get, "/api/cluster/checks", reads, 0, handler(this, &Self::checks)}, OnCopy::Never);
    router.add({Method::Get, "/api/cluster/chain", reads, 0, handler(this, &Self::chain)}, OnCopy::Never);
    router.add({Method::Get, "/api/cluster/timeline", reads, 0, handler(this, &Self::timeline)}, OnCopy::Never);
    router.add({Method::Get, "/api/alerting/ha-status", Access::to("alert.notifications:read"), 0, handler(this, &Self::haStatus)},
               OnCopy::Never);
    const std::string handled = "/api/cluster/checks/:id/handled";
    const Effect changesCheck = Effect::command("cluster-check", "id");
    router.add({Method::Put, handled, writes,
                changesCheck.worded(userText("auditAction.markedHandledElsewhere", u"{actor} marked {object} as handled elsewhere"_s)),
                4_KiB, handler(this, &Self::setHandled)});
    router.add({Method::Delete, handled, writes, changesCheck.worded(userText("auditAction.resumed", u"{actor} resumed {object}"_s)), 4_KiB,
                handler(this, &Self::setHandled)});
    router.add(
        {Method::Put, "/api/cluster/expected-nodes", writes,
         Effect::command("cluster").worded(userText("auditAction.setExpectedNumberNodes", u"{actor} set the expected number of nodes"_s)),
         1_KiB, handler(this, &Self::setExpectedNodes)});
    router.add({Method::Get, "/api/cluster/tasks", reads, 0, handler(this, &Self::tasks)}, OnCopy::Never);
    router.add({Method::Post, "/api/cluster/tasks/:id/cancel", writes,
                Effect::command("job", "id").worded(userText("auditAction.cancelled", u"{actor} cancelled {object}"_s)), 1_KiB,
                handler(this, &Self::cancel)});
    router.add(
        {Method::Post, "/api/cluster/tasks/:id/confirm", Access::serverAdmin(),
         Effect::command("job", "id").worded(userText("auditAction.confirmedBackupSaved", u"{actor} confirmed that a backup was saved"_s)),
         1_KiB, handler(this, &Self::confirm)});
    m_restarts.declare(router);
    m_problems.declare(router);
    router.add({Method::Post, "/api/admin/database/backup", Access::serverAdmin(),
                Effect::command("database").worded(userText("auditAction.startedBackup", u"{actor} started a backup"_s)), 1_KiB,
                handler(this, &Self::backUp)});
}

Result<Response> MaintenanceWorker::checks(const Request &, const Principal &)
{
    const SurvivalFacts facts = TRY(SurvivalStore(database).facts());
    return Response::json(jsonOf(survivalReportOf(facts)));
}

Result<Response> MaintenanceWorker::chain(const Request &request, const Principal &caller)
{
    const ChainFacts facts = TRY(readChainFacts(database, m_maintenance.ruleUses, caller));
    TRY(requireCurrentHeartbeat(facts.cluster, m_node.nodeId));
    const ChainReport report = TRY(chainReportOf(facts, m_node.nodeId, request.queryAll("lost")));
    return Response::json(jsonOf(report));
}

Result<Response> MaintenanceWorker::timeline(const Request &, const Principal &)
{
    return readClusterTimeline(database, m_node.nodeId).map([](const ClusterTimeline &read) { return Response::json(jsonOf(read)); });
}

Result<Response> MaintenanceWorker::haStatus(const Request &request, const Principal &caller)
{
    const TimePoint now = TRY(SilencesStore(database).now());
    const TimePoint to = TRY(alertInstantOf("to", request.query("to").value_or(QString()), now, now));
    const TimePoint from = TRY(alertInstantOf("from", request.query("from").value_or(QString()), now, to - std::chrono::days(1)));
    if (from < TimePoint() || from >= to)
        return fail(ErrorCode::InvalidInput, userText("haStatus.emptyPeriod", u"from is \"%1\", expected a time after 1970 and before to"_s,
                                                      request.query("from").value_or(QString()).left(100)));
    const Millis retention = m_node.settings->duration(u"unified_alerting"_s, u"notification_log_retention"_s);
    return readHaStatus(database, caller, {from, to, now - retention}).map([](const HaStatus &read) {
        return Response::json(jsonOf(read));
    });
}

Result<Response> MaintenanceWorker::setHandled(const Request &request, const Principal &caller)
{
    const QString id = request.param("id");
    if (const QStringList ids = survivalCheckIds(); !ids.contains(id))
        return fail(ErrorCode::NotFound,
                    userText("checks.notFound", u"Check \"%1\" not found; expected one of %2"_s, id, ids.join(u", "_s)));
    std::optional<CheckHandling> handling;
    if (request.method == Method::Put) {
        const JsonDocument document = TRY(request.json());
        const CheckHandling given = TRY(readBody<CheckHandling>(document.root()));
        handling = CheckHandling{caller.login, given.note};
    }
    TRY(SurvivalStore(database).setHandled(id, handling));
    return Response::message("Check updated");
}

Result<Response> MaintenanceWorker::setExpectedNodes(const Request &request, const Principal &)
{
    const int most = NodesStore(database).isShared() ? ExpectedNodes::most : 1;
    const JsonDocument document = TRY(request.json());
    const ExpectedNodes expected = TRY(readBody<ExpectedNodes>(document.root()));
    if (expected.count < 0 || expected.count > most)
        return fail(ErrorCode::InvalidInput, userText("checks.invalidNodeCount", u"count is %1, expected 0 to %2"_s, expected.count, most));
    TRY(SurvivalStore(database).setExpectedNodes(expected.count));
    return Response::message("Expected number of nodes updated");
}

bool MaintenanceWorker::allowsBackup() const
{
    return m_node.settings->boolean(u"database"_s, u"backup_api_enabled"_s);
}

Result<Response> MaintenanceWorker::tasks(const Request &, const Principal &)
{
    auto latest = TRY(TasksStore(database).latest());
    return Response::json(jsonOf(ClusterTaskList{std::move(latest), allowsBackup()}));
}

Result<Response> MaintenanceWorker::backUp(const Request &request, const Principal &caller)
{
    if (!allowsBackup())
        return fail(
            ErrorCode::Forbidden,
            userText(
                "backup.apiDisabled",
                u"[database] backup_api_enabled is false; turn it on, or run metrics-dashboard-server backup on the machine of a node"_s));
    const ClusterTask task = TRY(TasksStore(database).begin(ClusterTask::backup, caller.login, {}));
    return m_maintenance.download(request, task);
}

Result<Response> MaintenanceWorker::confirm(const Request &request, const Principal &)
{
    const qint64 id = TRY(request.idParam("id"));
    const JsonDocument document = TRY(request.json());
    const BackupReceipt receipt = TRY(readBody<BackupReceipt>(document.root()));
    TasksStore store(database);
    ClusterTask task = TRY(store.get(id));
    if (task.detail.sha256.isEmpty() || receipt.sha256.toLower() != task.detail.sha256)
        return fail(ErrorCode::Conflict,
                    userText("backup.otherChecksum", u"sha256 is \"%1\", expected that of a complete backup that job %2 sent"_s,
                             receipt.sha256.left(80), id));
    if (std::exchange(task.detail.isConfirmed, true) != true)
        TRY(store.update(task)); // only another confirmation changes a finished task
    return Response::message("Backup confirmed");
}

Result<Response> MaintenanceWorker::cancel(const Request &request, const Principal &caller)
{
    TasksStore store(database);
    for (bool isStored = false; !isStored;) { // its node may update the task at the same time
        auto task = TRY(store.running());
        if (!task || QString::number(task->id) != request.param("id"))
            return fail(ErrorCode::NotFound, userText("tasks.notRunning", u"Job %1 is not running"_s, request.param("id")));
        isStored = TRY(store.end(*task, ClusterTask::cancelled, userText("tasks.cancelledBy", u"Cancelled by %1."_s, caller.login)));
    }
    return Response::message("Job cancelled");
}

} // namespace mdash
