#pragma once

#include "platform/work/continuation.h"
#include "platform/work/work.h"

#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

namespace mdash {

class Worker;

/// Threads that run handlers, each with an object graph of its own (database connection, stores, services, routes).
/// A job goes to whichever worker is idle; a continuation can be posted to one worker. Both are steps of the Work that
/// posts them. Thread-safe.
class WorkerPool
{
public:
    using Job = std::function<void(Worker &)>;
    /// What a worker owns; made on its thread, destroyed there. If it is null, the worker ends.
    using MakeGraph = std::function<std::shared_ptr<void>(Worker &)>;

    /// Measures how long jobs wait. Called on any thread.
    using WaitClock = std::function<std::chrono::milliseconds()>;

    /// Without @p waitClock, the steady clock is used.
    WorkerPool(int threads, std::size_t queueLimit, MakeGraph makeGraph, WaitClock waitClock = {});
    ~WorkerPool();
    WorkerPool(const WorkerPool &) = delete;
    WorkerPool &operator=(const WorkerPool &) = delete;

    /// At most @p threads work for viewers at once, and each such job has @p cpuLimit and a request's memory. Call before post().
    void limitViewers(int threads, std::chrono::microseconds cpuLimit);
    /// False when the queue is full, or is four times as long as there are workers while its first job waits for more than a
    /// second, as behind a slow database: the caller answers 503. Viewers have a queue of their own, in which callers take turns.
    [[nodiscard]] bool post(Job job);
    /// The present reading of the clock for waits.
    [[nodiscard]] std::chrono::milliseconds waitTime() const;
    /// Milliseconds since a worker last finished a job while others waited; 0 if none waits. For /livez.
    [[nodiscard]] qint64 stalledForMs() const;
    [[nodiscard]] std::size_t queueLength() const;
    /// Finishes what is queued, then ends the threads.
    void stop();

private:
    friend class Worker;
    struct Shared;
    std::shared_ptr<Shared> m_shared;
    std::vector<std::unique_ptr<Worker>> m_workers;
};

/// One worker thread.
class Worker
{
public:
    /// Runs @p job on this thread, after what it does now. Any thread may call it. Dropped when the pool has stopped.
    void post(std::function<void()> job);
    /// While it has no connection but another worker has, it takes no new jobs, and keeps calling @p connect. Call on this
    /// thread, on which both functions run too. @p isConnected must not wait.
    void setConnection(std::function<bool()> isConnected, std::function<void()> connect);
    [[nodiscard]] int index() const { return m_index; }
    /// The graph that MakeGraph gave; call on the worker's thread.
    template<class T>
    [[nodiscard]] T &graph()
    {
        return *static_cast<T *>(m_graph.get());
    }
    ~Worker();

private:
    friend class WorkerPool;
    Worker(int index, std::shared_ptr<WorkerPool::Shared> shared) : m_index(index), m_shared(std::move(shared)) {}
    int m_index;
    std::shared_ptr<WorkerPool::Shared> m_shared;
    std::shared_ptr<void> m_graph;
    struct OwnJob
    {
        std::function<void()> run;
        Work work;
    };
    std::deque<OwnJob> m_own, m_ownForViewers; // guarded by the pool's mutex
    std::function<bool()> m_isConnected = [] { return true; };
    std::function<void()> m_connect;
    std::condition_variable m_wake;
    std::thread m_thread;
};

/// `future`, then @p next on @p worker: holds no thread while it waits. @p next takes the result by const reference.
template<class T, class Next>
auto continueOn(Worker &worker, QFuture<T> future, Next next) -> QFuture<std::invoke_result_t<Next, const T &>>
{
    using Out = std::invoke_result_t<Next, const T &>;
    auto promise = std::make_shared<QPromise<Out>>();
    promise->start();
    auto result = promise->future();
    whenFinished(future, [&worker, promise, next = std::move(next)](const T &value) mutable {
        worker.post([promise, next = std::move(next), value]() mutable {
            promise->addResult(next(value));
            promise->finish();
        });
    });
    return result;
}

} // namespace mdash
