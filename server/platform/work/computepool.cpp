#include "platform/work/computepool.h"

#include "platform/work/stuckthreads.h"

using namespace std::chrono_literals;

namespace mdash {
namespace {

constexpr std::size_t maxPausedTasks = 64; // each keeps its thread; the second half is for callers who have none
constexpr std::size_t maxPausedOfCaller = 2;
constexpr std::size_t muchMemory = 16u << 20;
constexpr Computation::Micros slowTask = 100ms, longTask = 1s;
constexpr auto longestPause = 5s; // a paused task may hold what the running ones wait for, such as the guard of a static variable

} // namespace

void ComputePool::start(int width, Computation::Micros cpuLimit)
{
    const std::lock_guard lock(m_mutex);
    m_width = width;
    m_cpuLimit = cpuLimit;
    m_threads.setObjectName(QStringLiteral("compute"));
    m_threads.setMaxThreadCount(width + static_cast<int>(maxPausedTasks));
    m_isStopped = false;
}

void ComputePool::stop()
{
    std::map<std::string, Caller> dropped; // destroyed without the lock, because a dropped promise runs its continuation
    std::unique_lock lock(m_mutex);
    m_isStopped = true;
    lock.unlock();
    m_threads.waitForDone();
    lock.lock();
    dropped.swap(m_callers);
}

void ComputePool::post(std::function<void()> step, MemoryCharge memory)
{
    const std::lock_guard lock(m_mutex);
    if (m_isStopped)
        return;
    Caller &caller = m_callers[Work::current().label().caller];
    caller.waiting.push_back({Work::current(), std::move(step), std::move(memory), &caller});
    assignTurns();
}

qint64 ComputePool::stalledForMs() const
{
    const std::lock_guard lock(m_mutex);
    return m_isStopped || m_running < m_width ? 0 : (Instant::clock::now() - m_progressAt) / 1ms;
}

/// Large tasks that all grew at once would use up the node's memory, although each fits by itself.
bool ComputePool::mayResume(const Task &task) const
{
    const auto isAboutToEnd = [](const Task *other) { return other->mayUseMuchMemory && other->used < longTask; };
    return !task.needsMuchMemory || task.mayUseMuchMemory ||
           (std::ranges::none_of(task.caller->started, &Task::mayUseMuchMemory) &&
            std::ranges::count_if(m_started, isAboutToEnd) < m_width);
}

/// A slow panel gets one thread, however many visitors of one link ask for it, so that their other panels can start.
ComputePool::Tasks::iterator ComputePool::nextToStart(Caller &caller) const
{
    const auto width = static_cast<std::size_t>(m_width);
    if (caller.started.size() >= width + maxPausedOfCaller || m_started.size() >= width + maxPausedTasks / (caller.started.empty() ? 1 : 2))
        return caller.waiting.end();
    return std::ranges::find_if(caller.waiting, [&](const Task &task) {
        const auto isSame = [&](const Task &other) { return other.work.label() == task.work.label(); };
        const auto isSameAndSlow = [&](const Task &other) { return other.used >= slowTask && isSame(other); };
        return task.work.isUnwanted() ||
               (std::ranges::count_if(caller.started, isSame) < m_width && std::ranges::none_of(caller.started, isSameAndSlow));
    });
}

/// A task is due once it has waited for as long as it and its caller have computed. The one that is due first goes next.
std::optional<ComputePool::Tasks::iterator> ComputePool::nextTask()
{
    std::optional<Tasks::iterator> next;
    Instant earliest = Instant::max();
    const auto consider = [&](Tasks::iterator task, Instant since) {
        if (const Instant dueAt = since + task->used + std::min(task->caller->used, longTask); dueAt < earliest) {
            earliest = dueAt;
            next = task;
        }
    };
    for (auto &[name, caller] : m_callers) {
        for (auto task = caller.started.begin(); task != caller.started.end(); ++task) {
            if (!task->isRunning && mayResume(*task))
                consider(task, task->turnAt);
        }
        if (const auto task = caller.startedAt < earliest ? nextToStart(caller) : caller.waiting.end(); task != caller.waiting.end())
            consider(task, caller.startedAt);
    }
    return next;
}

void ComputePool::assignTurns(int spareThreads)
{
    while (const auto next = m_running < m_width && !m_isStopped ? nextTask() : std::nullopt) {
        Task &task = **next;
        beginTurn(task);
        if (std::exchange(task.isStarted, true)) {
            task.mayUseMuchMemory = task.needsMuchMemory;
            task.resumed->notify_one();
            continue;
        }
        task.caller->started.splice(task.caller->started.end(), task.caller->waiting, *next);
        task.caller->startedAt = task.turnAt;
        m_started.push_back(&task);
        m_withoutThread.push_back(*next);
        if (--spareThreads < 0)
            m_threads.start([this] { serve(); });
    }
}

void ComputePool::beginTurn(Task &task)
{
    task.isRunning = true;
    task.turnAt = m_progressAt = Instant::clock::now();
    ++m_running;
}

void ComputePool::endTurn(Task &task, Computation::Micros time)
{
    task.isRunning = false;
    task.used += time;
    task.caller->used += time;
    --m_running;
}

void ComputePool::yield(Task &task, Computation::Micros used, std::size_t bytes)
{
    noteThreadProgress();
    std::condition_variable resumed;
    std::unique_lock lock(m_mutex);
    task.resumed = &resumed;
    task.needsMuchMemory |= bytes > muchMemory;
    endTurn(task, used + Computation::slice - task.used);
    assignTurns();
    for (const Instant end = Instant::clock::now() + longestPause; !resumed.wait_for(lock, 100ms, [&] { return task.isRunning; });) {
        if (m_isStopped || task.work.isUnwanted() || Instant::clock::now() >= end)
            beginTurn(task);
    }
    task.resumed = nullptr;
}

void ComputePool::run(Task &task)
{
    const auto step = std::exchange(task.step, nullptr); // alive during the failure path, which so comes before any dropped promise
    task.work.run([&] {
        const Computation computation({.cpuTime = m_cpuLimit,
                                       .memory = std::exchange(task.memory, {}),
                                       .isUnwanted = [&] { return task.work && (m_isStopped || task.work.isUnwanted()); },
                                       .onSlice = std::bind_front(&ComputePool::yield, this, std::ref(task))});
        step();
    });
}

void ComputePool::serve()
{
    for (;;) {
        Tasks ended; // destroyed without the lock
        std::unique_lock lock(m_mutex);
        if (m_withoutThread.empty())
            return;
        const auto task = m_withoutThread.front();
        m_withoutThread.pop_front();
        lock.unlock();
        run(*task);
        lock.lock();
        endTurn(*task, std::chrono::duration_cast<Computation::Micros>(Instant::clock::now() - task->turnAt));
        std::erase(m_started, &*task);
        ended.splice(ended.end(), task->caller->started, task);
        if (task->caller->started.empty() && task->caller->waiting.empty())
            m_callers.erase(task->work.label().caller);
        assignTurns(1);
    }
}

} // namespace mdash
