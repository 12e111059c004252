#pragma once

#include "platform/work/executor.h"
#include "platform/work/workers.h"

namespace mdash {

/// Runs functions on any idle worker of a pool. Drops them before attach() and after detach(). Thread-safe.
class IdleWorker
{
public:
    IdleWorker();

    /// May outlive this object.
    [[nodiscard]] const Executor &executor() const { return m_executor; }
    void attach(WorkerPool &workers);
    void detach();

private:
    struct Workers
    {
        std::mutex mutex;
        WorkerPool *pool = nullptr; // guarded by mutex
    };
    const std::shared_ptr<Workers> m_workers = std::make_shared<Workers>();
    const Executor m_executor;
};

} // namespace mdash
