#include "features/resources/resourcewatches.h"

#include "features/resources/resourcewatch.h"

#include <atomic>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

struct ResourceWatches::Open
{
    std::shared_ptr<ResourceWatch> watch;
    std::atomic<bool> isDue = true, isRunning = false, wantsSign = false, isOver = false;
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
    constexpr std::size_t most = 250;
    if (all().size() >= most)
        return fail(ErrorCode::TooManyRequests, u"this node serves %1 watches, which is its limit"_s.arg(most));
    const auto open = std::make_shared<Open>();
    open->watch = std::move(watch);
    open->watch->stream->onDrained([this, weak = std::weak_ptr(open)] {
        if (const auto living = weak.lock())
            schedule(living);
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
        open->isRunning = false; // until the next tick
}

void ResourceWatches::run(const std::shared_ptr<Open> &open, const Advance &advance)
{
    open->isDue = false;
    ResourceWatch &watch = *open->watch;
    const bool isLast = open->age > watch.request.seconds;
    const auto isAllTold = advance(watch);
    if (!isAllTold)
        watch.failWith(isAllTold.error());
    else if (!*isAllTold)
        open->isDue = true;
    else if (open->wantsSign.exchange(false) || (isLast && watch.request.sendsBookmarks))
        watch.keepAlive();
    if (!isAllTold || (isLast && *isAllTold))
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
    constexpr qint64 longestSilence = 20; // below the deadline of the connection
    for (const auto &open : all()) {
        if (++open->age % longestSilence == 0)
            open->wantsSign = true;
        if (open->wantsSign || open->age > open->watch->request.seconds)
            open->isDue = true;
        schedule(open);
    }
}

void ResourceWatches::endAll()
{
    for (const auto &open : all())
        open->end();
}

void ResourceWatches::expireAll()
{
    for (const auto &open : all()) {
        open->watch->failWith({ErrorCode::Conflict, u"the database may have lost changes; list anew"_s, u"resources.Expired"_s, {}});
        open->end();
    }
}

} // namespace mdash
