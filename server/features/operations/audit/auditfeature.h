#pragma once

#include "features/dashboards/dashboards/dashboardsfeature.h"
#include "features/identity/people/peoplefeature.h"
#include "features/operations/audit/auditroutes.h"
#include "features/operations/audit/requestauditor.h"
#include "features/operations/audit/writewindowroutes.h"

namespace mdash {

struct AuditWorker final : WorkerPart, HasJobs
{
    using Dependencies = Uses<PeopleWorker, DashboardsWorker>;
    AuditWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);
    void declareReferences(References &references) override;

    RequestAuditor auditor;
    AuditRoutes routes;
    WriteWindowRoutes windows;
};

} // namespace mdash
