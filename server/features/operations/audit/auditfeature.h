#pragma once

#include "features/audit/auditroutes.h"
#include "features/audit/requestauditor.h"
#include "features/audit/writewindowroutes.h"
#include "features/dashboards/dashboardsfeature.h"
#include "features/people/peoplefeature.h"

namespace mdash {

struct AuditWorker
{
    using Needs = Uses<PeopleWorker, DashboardsWorker>;
    AuditWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router);
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);

    RequestAuditor auditor;
    AuditRoutes routes;
    WriteWindowRoutes windows;
};

} // namespace mdash
