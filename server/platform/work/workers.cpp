#include "platform/work/workers.h"

#include "base/computation.h"
#include "platform/work/fairqueue.h"
#include "platform/work/stuckthreads.h"

#include <algorithm>
#include <chrono>
#include <set>

namespace mdash {

namespace {

constexpr qint64 longestWait = 1'000; // ms, of a job for a worker

qint64 steadyMs()
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

} // namespace

/// What the threads of a pool share; everything is guarded by the mutex.
struct WorkerPool::Shared
{
    struct Waiting
    {
        Job job;
        qint64 since; // ms, by waitTime()
        Work work;
    };
    std::mutex mutex;
    std::deque<Waiting> queue;
    FairQueue<Waiting> viewers;
    int freeForViewers = 0; // threads
    int threadsForViewers = 0;
    std::set<Worker *> connected, disconnected; // as each has last found
    Computation::Micros cpuLimitOfViewers = Computation::Micros::max();
    std::vector<Worker *> idle; // the one that became idle last is woken first: its caches are warm
    std::size_t queueLimit = 0;
    std::size_t slowQueueLimit = 0; // while jobs wait for long
    qint64 progressAt = steadyMs(); // when a job was finished, or began to wait while none did
    bool isStopping = false;
    MakeGraph makeGraph;
    WaitClock waitClock;

    void run(Worker &worker);
    void noteConnection(Worker &worker, bool isConnected);
    void standAside(Worker &worker, std::unique_lock<std::mutex> &lock);
    [[nodiscard]] bool isAside(Worker &worker) const { return !connected.empty() && disconnected.contains(&worker) && !isStopping; }
    [[nodiscard]] bool hasThreadForViewer() const;
    [[nodiscard]] std::optional<Waiting> takeNext(Worker &worker);
    void runJob(Worker &worker, Waiting next, std::unique_lock<std::mutex> &lock);
    /// An idle worker for which there is a job, or null. The caller must wake it.
    [[nodiscard]] Worker *takeNeededWorker();
    void removeIdle(Worker &worker) { std::erase(idle, &worker); }
    [[nodiscard]] bool isFull(qint64 now) const;
    [[nodiscard]] bool isFullFor(const std::string &viewer, qint64 now) const;
};

bool WorkerPool::Shared::isFull(qint64 now) const
{
    const bool isSlow = !queue.empty() && now - queue.front().since > longestWait;
    return queue.size() >= (isSlow ? slowQueueLimit : queueLimit);
}

/// A caller who fills the queue is turned away, but not the others.
bool WorkerPool::Shared::isFullFor(const std::string &viewer, qint64 now) const
{
    const auto *own = viewers.itemsOf(viewer);
    const bool isSlow = !viewers.empty() && now - (own ? own->front() : viewers.front()).since > longestWait;
    if (isSlow)
        return (own ? viewers.size() : viewers.callerCount()) >= slowQueueLimit;
    return viewers.size() + (own ? own->size() : 0) >= 2 * queueLimit;
}

/// The threads that stand aside are taken from the viewers' share.
bool WorkerPool::Shared::hasThreadForViewer() const
{
    return freeForViewers > (connected.empty() ? 0 : std::min(static_cast<int>(disconnected.size()), threadsForViewers - 1));
}

void WorkerPool::Shared::noteConnection(Worker &worker, bool isConnected)
{
    if (!(isConnected ? connected : disconnected).insert(&worker).second)
        return;
    (isConnected ? disconnected : connected).erase(&worker);
    if (connected.size() != (isConnected ? 1 : 0)) // otherwise the others now begin or cease to stand aside
        return;
    for (Worker *other : disconnected)
        other->m_wake.notify_one();
}

/// It waits first, so that a connection that is free goes to a worker with a job.
void WorkerPool::Shared::standAside(Worker &worker, std::unique_lock<std::mutex> &lock)
{
    if (worker.m_wake.wait_for(lock, std::chrono::milliseconds(250)) == std::cv_status::no_timeout)
        return;
    lock.unlock();
    worker.m_connect();
    lock.lock();
}

std::optional<WorkerPool::Shared::Waiting> WorkerPool::Shared::takeNext(Worker &worker)
{
    const bool mayServeViewer = hasThreadForViewer() || isStopping;
    if (auto &own = worker.m_own.empty() && mayServeViewer ? worker.m_ownForViewers : worker.m_own; !own.empty()) {
        Waiting next{[job = std::move(own.front().run)](Worker &) { job(); }, 0, std::move(own.front().work)};
        own.pop_front();
        return next;
    }
    if (isAside(worker))
        return std::nullopt;
    // Views that have begun on other workers come before new ones.
    const bool takesViewer = mayServeViewer && !viewers.empty() && (queue.empty() || viewers.front().since < queue.front().since);
    const auto hasBegun = [](const Worker *other) { return !other->m_ownForViewers.empty(); };
    if (takesViewer && std::ranges::none_of(idle, hasBegun))
        return viewers.take();
    if (queue.empty())
        return std::nullopt;
    Waiting next = std::move(queue.front());
    queue.pop_front();
    return next;
}

Worker *WorkerPool::Shared::takeNeededWorker()
{
    auto needed = std::ranges::find_if(idle, [this](const Worker *each) { return hasThreadForViewer() && !each->m_ownForViewers.empty(); });
    if (needed == idle.end() && !idle.empty() && (!queue.empty() || (hasThreadForViewer() && !viewers.empty())))
        needed = idle.end() - 1;
    if (needed == idle.end())
        return nullptr;
    Worker *const worker = *needed;
    idle.erase(needed);
    return worker;
}

void WorkerPool::Shared::runJob(Worker &worker, Waiting next, std::unique_lock<std::mutex> &lock)
{
    const bool isForViewer = next.work.label().isForViewer;
    freeForViewers -= isForViewer ? 1 : 0;
    const auto step = [&, cpuLimit = cpuLimitOfViewers] {
        std::optional<Computation> limited;
        if (isForViewer)
            limited.emplace(Computation::Limits{.cpuTime = cpuLimit, .memory = MemoryCharge(MemoryBudget(MemoryBudget::Owner::Request))},
                            Computation::OfAnyCode());
        next.job(worker);
    };
    lock.unlock();
    next.work.run(std::cref(step));
    next = {};
    noteThreadProgress();
    lock.lock();
    freeForViewers += isForViewer ? 1 : 0;
    progressAt = steadyMs();
}

void WorkerPool::Shared::run(Worker &worker)
{
    worker.m_graph = makeGraph(worker);
    if (!worker.m_graph)
        return;
    std::unique_lock lock(mutex);
    for (;;) {
        if (!queue.empty() || !viewers.empty() || !connected.contains(&worker))
            noteConnection(worker, worker.m_isConnected());
        auto next = takeNext(worker);
        if (Worker *other = takeNeededWorker()) // for a job that this one has left
            other->m_wake.notify_one();
        if (next) {
            runJob(worker, *std::move(next), lock);
        } else if (isStopping) {
            break;
        } else if (isAside(worker)) {
            standAside(worker, lock);
        } else {
            idle.push_back(&worker);
            worker.m_wake.wait(lock);
            removeIdle(worker);
        }
    }
    lock.unlock();
    worker.m_graph.reset();
}

WorkerPool::WorkerPool(int threads, std::size_t queueLimit, MakeGraph makeGraph, WaitClock waitClock) : m_shared(std::make_shared<Shared>())
{
    m_shared->waitClock = std::move(waitClock);
    m_shared->queueLimit = queueLimit;
    m_shared->slowQueueLimit = std::min(queueLimit, static_cast<std::size_t>(threads) * 4);
    m_shared->freeForViewers = m_shared->threadsForViewers = threads;
    m_shared->makeGraph = std::move(makeGraph);
    for (int index = 0; index < threads; ++index)
        m_workers.emplace_back(new Worker(index, m_shared));
    for (const auto &worker : m_workers)
        worker->m_thread = std::thread([shared = m_shared, one = worker.get()] { shared->run(*one); });
}

WorkerPool::~WorkerPool()
{
    stop();
}

std::chrono::milliseconds WorkerPool::waitTime() const
{
    return m_shared->waitClock ? m_shared->waitClock() : std::chrono::milliseconds(steadyMs());
}

void WorkerPool::limitViewers(int threads, std::chrono::microseconds cpuLimit)
{
    const std::lock_guard lock(m_shared->mutex);
    m_shared->freeForViewers = m_shared->threadsForViewers = threads;
    m_shared->cpuLimitOfViewers = cpuLimit;
}

bool WorkerPool::post(Job job)
{
    const qint64 now = waitTime().count();
    Worker *woken = nullptr;
    {
        const std::lock_guard lock(m_shared->mutex);
        const WorkLabel &label = Work::current().label();
        if (m_shared->isStopping || (label.isForViewer ? m_shared->isFullFor(label.caller, now) : m_shared->isFull(now)))
            return false;
        if (m_shared->queue.empty() && m_shared->viewers.empty())
            m_shared->progressAt = steadyMs();
        if (label.isForViewer)
            m_shared->viewers.push(label.caller, {std::move(job), now, Work::current()});
        else
            m_shared->queue.push_back({std::move(job), now, Work::current()});
        woken = m_shared->takeNeededWorker();
    }
    if (woken)
        woken->m_wake.notify_one();
    return true;
}

qint64 WorkerPool::stalledForMs() const
{
    const std::lock_guard lock(m_shared->mutex);
    return m_shared->queue.empty() && m_shared->viewers.empty() ? 0 : std::max<qint64>(0, steadyMs() - m_shared->progressAt);
}

std::size_t WorkerPool::queueLength() const
{
    const std::lock_guard lock(m_shared->mutex);
    return m_shared->queue.size() + m_shared->viewers.size();
}

void WorkerPool::stop()
{
    {
        const std::lock_guard lock(m_shared->mutex);
        m_shared->isStopping = true;
        m_shared->idle.clear();
        for (const auto &worker : m_workers)
            worker->m_wake.notify_one();
    }
    for (const auto &worker : m_workers) {
        if (worker->m_thread.joinable())
            worker->m_thread.join();
    }
}

void Worker::post(std::function<void()> job)
{
    {
        const std::lock_guard lock(m_shared->mutex);
        if (m_shared->isStopping)
            return;
        (Work::current().label().isForViewer ? m_ownForViewers : m_own).push_back({std::move(job), Work::current()});
        m_shared->removeIdle(*this);
    }
    m_wake.notify_one();
}

void Worker::setConnection(std::function<bool()> isConnected, std::function<void()> connect)
{
    m_isConnected = std::move(isConnected);
    m_connect = std::move(connect);
}

Worker::~Worker() = default;

} // namespace mdash
