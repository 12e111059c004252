#pragma once

#include "features/administration/administrationroutes.h"
#include "features/administration/statisticscache.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct AdministrationNode
{
    explicit AdministrationNode(NodeBase &node) : statistics(node.clock) {}

    StatisticsCache statistics;
};

struct AdministrationWorker
{
    explicit AdministrationWorker(WorkerBase &worker) : statistics(worker.database), routes(statistics, worker.node.settings) {}
    void declare(Router &router) { routes.declare(router); }

    StatisticsStore statistics;
    AdministrationRoutes routes;
};

} // namespace mdash
