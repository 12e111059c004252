#pragma once

#include "features/alerting/integrations/integrationsfeature.h"
#include "features/whatif/whatifroutes.h"

namespace mdash {

struct WhatIfWorker;

/// Sends a test message when any node asks all of them, and gathers the answers to this node's own questions.
class WhatIfNode
{
public:
    using Needs = Uses<IntegrationsNode>;
    using Worker = WhatIfWorker;

    WhatIfNode(NodeBase &node, Needs needs);
    void follow(EventBus &bus);
    void attach(PostTo<Worker> toWorker);
    void stop() { attach(nullptr); }
    void tick();

    const std::shared_ptr<HealthRounds> rounds;

private:
    void answer(Worker &worker, const QString &question);

    NodeBase &m_node;
    const ReceiverTests::WithDatabase m_withDatabase;
    std::mutex m_mutex; // guards m_post
    PostTo<Worker> m_post;
};

struct WhatIfWorker
{
    using Needs = Uses<WhatIfNode, IntegrationsWorker>;
    WhatIfWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router) { routes.declare(router); }

    IntegrationsWorker &integrations;
    WhatIfRoutes routes;
};

} // namespace mdash
