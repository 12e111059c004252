#include "features/alerting/simulation/simulationfeature.h"

#include "api/codec/describedjson.h"
#include "features/alerting/evaluation/evaluationfeature.h"
#include "features/alerting/simulation/outagesimulation.h"

namespace mdash {

void SimulationWorker::declare(Router &router)
{
    router.add({Method::Get, "/api/alerting/simulate", Access::to("cluster:read"), 0, handler(this, &SimulationWorker::simulate)},
               OnCopy::Never);
}

Result<Response> SimulationWorker::simulate(const Request &request, const Principal &)
{
    return simulateOutage(m_database, evaluationModeOf(*m_node.settings), request.queryAll("down")).map([](const AlertOutage &outage) {
        return Response::json(jsonOf(outage));
    });
}

} // namespace mdash
