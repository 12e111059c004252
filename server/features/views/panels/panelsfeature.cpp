#include "features/panels/panelsfeature.h"

#include "platform/cluster/eventbus.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

ViewParts viewParts(WorkerBase &worker, PanelsNode &node, PanelSources &sources)
{
    return {sources,
            node.queries,
            node.variables,
            worker.node.clock,
            [&worker = worker.worker](std::function<void()> job) { worker.post(std::move(job)); },
            [&health = worker.node.health] { return health.state() == NodeState::Draining; }};
}

} // namespace

void PanelsNode::follow(EventBus &bus)
{
    bus.subscribe(u"datasource"_s, [this](const ReceivedEvent &) { seenSources.clear(); });
    bus.onResync([this] { seenSources.clear(); });
}

PanelsWorker::PanelsWorker(WorkerBase &worker, Needs needs)
    : sources(worker.database, needs.get<DashboardsWorker>().service, needs.get<SearchWorker>().service,
              needs.get<DataSourcesWorker>().service, needs.get<OrganisationsWorker>().service, needs.get<PanelsNode>().seenSources,
              needs.get<QueriesWorker>().backends, worker.node.subUrl(), needs.get<DashboardsNode>().home,
              needs.get<AnnotationsWorker>().service, needs.get<LibraryWorker>().service),
      service(viewParts(worker, needs.get<PanelsNode>(), sources), needs.get<PanelsNode>().models), routes(service)
{}

} // namespace mdash
