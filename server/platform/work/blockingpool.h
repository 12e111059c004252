#pragma once

#include "platform/work/executor.h"

#include <QThreadPool>

#include <atomic>
#include <optional>

namespace mdash {

/// Threads for sequential code that waits for another server, which a request worker must never do. They exist only while they are needed.
/// Thread-safe.
class BlockingPool
{
public:
    BlockingPool(int maxThreads, int maxPending) : m_maxPending(maxPending) { m_threads.setMaxThreadCount(maxThreads); }
    ~BlockingPool() { stop(); }

    /// The future finishes on the pool's thread. Returns nothing if too many tasks are pending, or after stop().
    template<class Task>
    [[nodiscard]] auto run(Task task) -> std::optional<QFuture<std::invoke_result_t<Task>>>
    {
        if (++m_pending > m_maxPending || m_isStopped) {
            --m_pending;
            return std::nullopt;
        }
        // As a continuation, the task is a step of the current Work.
        const auto turn = std::make_shared<QPromise<bool>>();
        turn->start();
        auto result = whenFinished(turn->future(), [task = std::move(task)](bool) mutable { return task(); });
        m_threads.start([this, turn] {
            turn->addResult(true);
            turn->finish();
            --m_pending;
        });
        return result;
    }

    /// Drops queued tasks, and waits for those that are running.
    void stop()
    {
        m_isStopped = true;
        m_threads.clear();
        m_threads.waitForDone();
    }

private:
    const int m_maxPending;
    std::atomic<int> m_pending = 0;
    std::atomic<bool> m_isStopped = false;
    QThreadPool m_threads;
};

} // namespace mdash
