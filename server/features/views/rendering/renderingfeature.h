#pragma once

#include "features/views/panels/panelsfeature.h"
#include "features/views/rendering/renderroutes.h"

namespace mdash {

struct RenderingNode final : NodePart
{
    explicit RenderingNode(NodeBase &node)
        : queue(node.boot, node.settings->integer(QStringLiteral("rendering"), QStringLiteral("concurrent_render_request_limit")))
    {}
    void tick() override { queue.endIdleRenderers(); }
    void stop() override { queue.stop(); }

    RenderQueue queue;
};

struct RenderingWorker final : WorkerPart
{
    using Dependencies = Uses<RenderingNode, PanelsWorker>;
    RenderingWorker(WorkerBase &worker, Dependencies deps)
        : languages(worker.database, *worker.node.settings),
          routes(deps.get<RenderingNode>().queue, deps.get<PanelsWorker>().service, languages)
    {}
    void declare(Router &router) override { routes.declare(router); }

    PreferredLanguages languages;
    RenderRoutes routes;
};

} // namespace mdash
