#pragma once

#include "platform/feature/workerbase.h"

namespace mdash {

class Router;

struct OpenApiWorker final : WorkerPart
{
    explicit OpenApiWorker(WorkerBase &worker) : m_subUrl(worker.node.subUrl()) {}
    /// @p router outlives its routes.
    void declare(Router &router) override;

private:
    const QString m_subUrl;
    std::shared_ptr<const std::string> m_document; // created on first request
};

} // namespace mdash
