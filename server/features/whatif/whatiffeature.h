#pragma once

#include "features/alerting/integrations/integrationsfeature.h"
#include "features/whatif/whatifroutes.h"

namespace mdash {

struct WhatIfWorker
{
    using Needs = Uses<NodeRounds, IntegrationsWorker>;
    WhatIfWorker(WorkerBase &worker, Needs needs)
        : node(worker.node), integrations(needs.get<IntegrationsWorker>()), routes(worker, integrations.configs, needs.get<NodeRounds>())
    {}
    void declare(Router &router) { routes.declare(router); }
    /// Sends a test message by an integration, or only connects to its hosts.
    void answer(const NodeQuestion &question, const TellAnswer &tell);

    const NodeBase &node;
    IntegrationsWorker &integrations;
    WhatIfRoutes routes;
};

using WhatIfNode = AnsweringNode<WhatIfWorker, NodeQuestion::Kind::ReceiverTest, NodeQuestion::Kind::ReceiverReach>;

} // namespace mdash
