#pragma once

#include "features/panels/panelsfeature.h"
#include "features/rendering/renderroutes.h"

namespace mdash {

struct RenderingNode
{
    explicit RenderingNode(NodeBase &node)
        : queue(node.boot, node.settings->integer(QStringLiteral("rendering"), QStringLiteral("concurrent_render_request_limit")))
    {}
    void tick() { queue.endIdleRenderers(); }
    void stop() { queue.stop(); }

    RenderQueue queue;
};

struct RenderingWorker
{
    using Needs = Uses<RenderingNode, PanelsWorker>;
    RenderingWorker(WorkerBase &worker, Needs needs)
        : languages(worker.database, *worker.node.settings),
          routes(needs.get<RenderingNode>().queue, needs.get<PanelsWorker>().service, languages)
    {}
    void declare(Router &router) { routes.declare(router); }

    PreferredLanguages languages;
    RenderRoutes routes;
};

} // namespace mdash
