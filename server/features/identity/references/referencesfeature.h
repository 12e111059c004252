#pragma once

#include "features/identity/references/references.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct ReferencesWorker final : WorkerPart
{
    explicit ReferencesWorker(WorkerBase &worker) : references(worker.database) {}

    References references;
};

} // namespace mdash
