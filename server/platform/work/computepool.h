#pragma once

#include "base/computation.h"
#include "platform/work/executor.h"
#include "platform/work/work.h"

#include <QThreadPool>

#include <condition_variable>
#include <deque>
#include <list>
#include <map>
#include <mutex>

namespace mdash {

/// Computes panels and parses results, on threads that have no database connection. Only a few tasks run at once. They take turns at their
/// checkpoints, and whoever has used little time goes first, so a short task never waits for the end of a long one. Thread-safe.
class ComputePool
{
public:
    ~ComputePool() { stop(); }

    /// @p width tasks may run at once, each for @p cpuLimit.
    void start(int width, Computation::Micros cpuLimit);
    /// Drops the tasks that wait, and cancels the others.
    void stop();

    /// Runs @p step for the current Work, as a Computation that charges @p memory. Drops it before start() and after stop().
    void post(std::function<void()> step, MemoryCharge memory = {});
    [[nodiscard]] Executor executor()
    {
        return [this](std::function<void()> step) { post(std::move(step)); };
    }
    /// Milliseconds since a task last ended or reached a checkpoint, if no other one can start; otherwise 0. For /livez.
    [[nodiscard]] qint64 stalledForMs() const;

private:
    using Instant = std::chrono::steady_clock::time_point;
    struct Caller;
    struct Task
    {
        Work work;
        std::function<void()> step;
        MemoryCharge memory;
        Caller *caller = nullptr;
        Computation::Micros used{};
        Instant turnAt{}; // when its last turn began
        bool isRunning = false, isStarted = false;
        bool needsMuchMemory = false, mayUseMuchMemory = false;
        std::condition_variable *resumed = nullptr; // while it is paused
    };
    using Tasks = std::list<Task>;
    /// Exists while it has tasks.
    struct Caller
    {
        Tasks waiting, started;
        Computation::Micros used{};
        Instant startedAt = Instant::clock::now(); // its latest task
    };

    // Call these with the lock held:
    [[nodiscard]] bool mayResume(const Task &task) const;
    [[nodiscard]] Tasks::iterator nextToStart(Caller &caller) const;
    [[nodiscard]] std::optional<Tasks::iterator> nextTask();
    /// @p spareThreads are about to look for a task.
    void assignTurns(int spareThreads = 0);
    void beginTurn(Task &task);
    void endTurn(Task &task, Computation::Micros time);

    void serve();
    void run(Task &task);
    void yield(Task &task, Computation::Micros used, std::size_t bytes);

    std::atomic<bool> m_isStopped{true};
    mutable std::mutex m_mutex; // guards the members below, and the tasks
    int m_width = 0, m_running = 0;
    Computation::Micros m_cpuLimit{};
    std::map<std::string, Caller> m_callers;
    std::vector<const Task *> m_started;
    std::deque<Tasks::iterator> m_withoutThread;
    Instant m_progressAt;
    QThreadPool m_threads;
};

} // namespace mdash
