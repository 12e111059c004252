#pragma once

#include "platform/http/router.h"
#include "platform/work/workers.h"

namespace mdash {

/// False for reads, and for the data source proxy, whose writes go to another system.
[[nodiscard]] bool mayWrite(const Route &route);

/// Limits how many workers serve writes at a time, so that reads continue while all writes wait for a database lock. Thread-safe.
class WriteLimiter
{
public:
    /// The pool must be stopped before this object is destroyed.
    WriteLimiter(WorkerPool &workers, int limit) : m_workers(workers), m_free(limit) {}

    /// Like WorkerPool::post(). Returns false if too many writes are waiting.
    [[nodiscard]] bool post(WorkerPool::Job job);

private:
    struct Waiting
    {
        WorkerPool::Job job;
        std::chrono::milliseconds since; // by WorkerPool::waitTime()
        Work work;
    };
    void run(Worker &worker, WorkerPool::Job job);
    [[nodiscard]] bool postToPool(const WorkerPool::Job &job);

    WorkerPool &m_workers;
    std::mutex m_mutex; // guards the members below
    int m_free;
    std::deque<Waiting> m_waiting;
};

} // namespace mdash
