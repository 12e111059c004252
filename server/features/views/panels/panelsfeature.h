#pragma once

#include "features/annotations/annotationsfeature.h"
#include "features/dashboards/dashboardsfeature.h"
#include "features/library/libraryfeature.h"
#include "features/organisations/organisationsfeature.h"
#include "features/panels/featuresources.h"
#include "features/panels/panelsroutes.h"
#include "features/queries/queriesfeature.h"
#include "features/search/searchfeature.h"

namespace mdash {

struct PanelsNode
{
    explicit PanelsNode(NodeBase &node) : queries(node.clock), variables(node.clock) {}
    void follow(EventBus &bus);
    void forget() { models.clear(); }
    void tick()
    {
        queries.removeOld();
        variables.removeOld();
    }

    ModelCache models;
    SeenSources seenSources;
    QueryFlights queries;
    VariableFlights variables;
};

struct PanelsWorker
{
    using Needs = Uses<PanelsNode, DashboardsNode, OrganisationsWorker, DashboardsWorker, SearchWorker, DataSourcesWorker, QueriesWorker,
                       AnnotationsWorker, LibraryWorker>;
    PanelsWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router) { routes.declare(router); }

    FeatureSources sources;
    PanelsService service;
    PanelsRoutes routes;
};

} // namespace mdash
