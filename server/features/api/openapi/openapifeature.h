#pragma once

#include "features/identity/people/versionvisibility.h"
#include "platform/feature/workerbase.h"

namespace mdash {

class Router;

struct OpenApiWorker final : WorkerPart
{
    explicit OpenApiWorker(WorkerBase &worker) : m_subUrl(worker.node.subUrl()), m_visibility(*worker.node.settings) {}
    /// @p router outlives its routes.
    void declare(Router &router) override;

private:
    const QString m_subUrl;
    const VersionVisibility m_visibility;
    std::shared_ptr<const std::string> m_document; // created on first request
};

} // namespace mdash
