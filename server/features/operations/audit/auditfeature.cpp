#include "features/operations/audit/auditfeature.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

AuditWorker::AuditWorker(WorkerBase &worker, Dependencies deps)
    : auditor(worker.database, deps.get<PeopleWorker>().users, worker.worker, worker.node.clock, worker.node.name()),
      routes(worker.database, worker.worker, worker.node.settings->path(u"paths"_s, u"data"_s)), windows(worker.database)
{
    deps.get<DashboardsWorker>().service.add(auditor);
}

void AuditWorker::declare(Router &router)
{
    auditor.readStatesBy(router);
    routes.declare(router);
    windows.declare(router);
}

std::vector<PeriodicJob> AuditWorker::jobs(NodeBase &node)
{
    return {
        guardedJob(u"audit-log"_s, std::chrono::hours(1), [kept = node.settings->duration(u"audit"_s, u"retention"_s)](Database &database) {
            return AuditStore(database).prune(kept, Jobs::batchRows);
        })};
}

} // namespace mdash
