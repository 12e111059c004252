#pragma once

#include "features/operations/administration/administrationroutes.h"
#include "features/operations/administration/statisticscache.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct AdministrationNode final : NodePart
{
    explicit AdministrationNode(NodeBase &node) : statistics(node.clock) {}

    StatisticsCache statistics;
};

struct AdministrationWorker final : WorkerPart
{
    explicit AdministrationWorker(WorkerBase &worker) : statistics(worker.database), routes(statistics, worker.node.settings) {}
    void declare(Router &router) override { routes.declare(router); }

    StatisticsStore statistics;
    AdministrationRoutes routes;
};

} // namespace mdash
