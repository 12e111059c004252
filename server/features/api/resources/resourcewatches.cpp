#include "features/api/resources/resourcewatches.h"

#include "features/api/resources/resourcewatch.h"
#include "platform/work/work.h"

#include <atomic>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

struct ResourceWatches::Open
{
    std::shared_ptr<ResourceWatch> watch;
    std::atomic<bool> isDue = true, isRunning = false, wantsHeartbeat = false, isOver = false;
    std::atomic<qint64> age = 0; // ticks

    void end()
    {
        isOver = true;
        watch->stream->finish();
    }
};

void ResourceWatches::attach(Post post)
{
    const std::lock_guard lock(m_mutex);
    m_post = std::move(post);
}

std::vector<std::shared_ptr<ResourceWatches::Open>> ResourceWatches::all()
{
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_open, [](const auto &open) { return open->isOver || open->watch->stream->isCancelled(); });
    return m_open;
}

Result<void> ResourceWatches::add(std::shared_ptr<ResourceWatch> watch)
{
    constexpr std::size_t limit = 250;
    if (all().size() >= limit)
        return fail(ErrorCode::TooManyRequests, u"this node has reached its limit of %1 watches"_s.arg(limit));
    const auto open = std::make_shared<Open>();
    open->watch = std::move(watch);
    open->watch->stream->onDrained([this, weak = std::weak_ptr(open)] {
        if (const auto live = weak.lock())
            schedule(live);
    });
    {
        const std::lock_guard lock(m_mutex);
        m_open.push_back(open);
    }
    schedule(open);
    return {};
}

void ResourceWatches::schedule(const std::shared_ptr<Open> &open)
{
    const BodyStream &stream = *open->watch->stream;
    if (!open->isDue || open->isOver || stream.isFull() || stream.isCancelled() || open->isRunning.exchange(true))
        return;
    const std::lock_guard lock(m_mutex);
    if (!m_post || !m_post([this, open](const Advance &advance) { run(open, advance); }))
        open->isRunning = false; // retried at the next tick
}

void ResourceWatches::run(const std::shared_ptr<Open> &open, const Advance &advance)
{
    open->isDue = false;
    ResourceWatch &watch = *open->watch;
    const bool isLast = open->age > watch.request.seconds;
    const auto isAllNotified = contained([&] { return advance(watch); });
    if (!isAllNotified)
        watch.failWith(isAllNotified.error());
    else if (!*isAllNotified)
        open->isDue = true;
    else if (open->wantsHeartbeat.exchange(false) || (isLast && watch.request.sendsBookmarks))
        watch.keepAlive();
    if (!isAllNotified || (isLast && *isAllNotified))
        open->end();
    open->isRunning = false;
    schedule(open);
}

void ResourceWatches::wake()
{
    for (const auto &open : all()) {
        open->isDue = true;
        schedule(open);
    }
}

void ResourceWatches::tick()
{
    constexpr qint64 maxIdleTicks = 20; // below the connection timeout
    for (const auto &open : all()) {
        if (++open->age % maxIdleTicks == 0)
            open->wantsHeartbeat = true;
        if (open->watch->request.caller.hasExpiredAfter(std::chrono::seconds(open->age.load())))
            open->end();
        if (open->wantsHeartbeat || open->age > open->watch->request.seconds)
            open->isDue = true;
        schedule(open);
    }
}

void ResourceWatches::endAll()
{
    for (const auto &open : all())
        open->end();
}

void ResourceWatches::endWithoutSession(UserId user)
{
    for (const auto &open : all()) {
        if (open->watch->request.caller.isWithoutSession(user))
            open->end();
    }
}

void ResourceWatches::expireAll()
{
    for (const auto &open : all()) {
        open->watch->failWith(
            {ErrorCode::Conflict, u"the database may have lost changes; list the resources again"_s, u"resources.Expired"_s, {}});
        open->end();
    }
}

} // namespace mdash
