#pragma once

#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

/// Serves /api/alerting/simulate.
class SimulationWorker final : public WorkerPart
{
public:
    explicit SimulationWorker(WorkerBase &worker) : m_node(worker.node), m_database(worker.database) {}
    void declare(Router &router) override;

private:
    Result<Response> simulate(const Request &request, const Principal &caller);

    NodeBase &m_node;
    Database &m_database;
};

} // namespace mdash
