#include "platform/http/writelimiter.h"

namespace mdash {
namespace {

constexpr std::size_t maxWaitingWrites = 4096, maxWaitingWritesWhenSlow = 32;
constexpr std::chrono::seconds slowWriteWait{1};

} // namespace

bool mayWrite(const Route &route)
{
    return route.effect.kind() != Effect::Kind::Read && route.limits != RouteLimits::ForViewers && !route.access.action.ends_with(":query");
}

bool WriteLimiter::post(WorkerPool::Job job)
{
    const std::lock_guard lock(m_mutex);
    if (m_free > 0) {
        const bool isTaken = postToPool(job);
        m_free -= isTaken ? 1 : 0;
        return isTaken;
    }
    const auto now = m_workers.waitTime();
    const bool isSlow = !m_waiting.empty() && now - m_waiting.front().since > slowWriteWait;
    if (m_waiting.size() >= (isSlow ? maxWaitingWritesWhenSlow : maxWaitingWrites))
        return false;
    m_waiting.push_back({std::move(job), now, Work::current()});
    return true;
}

void WriteLimiter::run(Worker &worker, WorkerPool::Job job)
{
    Work work = Work::current();
    for (bool isPosted = false; !isPosted;) { // a job that has been accepted runs here if the pool is full or stopping
        work.run([&] { job(worker); });
        std::unique_lock lock(m_mutex);
        if (m_waiting.empty()) {
            ++m_free;
            return;
        }
        job = std::move(m_waiting.front().job);
        work = std::move(m_waiting.front().work);
        m_waiting.pop_front();
        lock.unlock();
        work.run([&] { isPosted = postToPool(job); });
    }
}

bool WriteLimiter::postToPool(const WorkerPool::Job &job)
{
    return m_workers.post([this, job](Worker &worker) { run(worker, job); });
}

} // namespace mdash
