#include "features/rendering/renderqueue.h"

#include "features/rendering/rendererprogram.h"

#include <QPromise>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr int renderLookMs = 100;

tl::unexpected<Error> renderBrokenOff()
{
    return fail(ErrorCode::Unavailable, u"the picture was broken off"_s);
}

Result<std::string> wholeView(BodyStream &view, const std::function<bool()> &mayGoOn)
{
    constexpr std::size_t mostMiB = 64;
    const auto news = std::make_shared<QSemaphore>();
    view.attach([news] { news->release(); });
    for (std::string lines; mayGoOn();) {
        BodyStream::State state{};
        const std::string part = view.take(state);
        lines += part;
        if (lines.size() > mostMiB << 20)
            return fail(ErrorCode::TooLarge, u"the panels hold more than %1 MiB: draw fewer of them"_s.arg(mostMiB));
        if (state == BodyStream::State::Finished)
            return lines;
        if (state == BodyStream::State::Broken)
            break;
        view.drained();
        if (part.empty())
            news->tryAcquire(1, renderLookMs);
    }
    return renderBrokenOff();
}

} // namespace

QFuture<Result<std::string>> RenderQueue::render(RenderJob job, const BeginView &beginView)
{
    const auto promise = std::make_shared<QPromise<Result<std::string>>>();
    promise->start();
    const auto finish = [this, promise](Result<std::string> result) {
        --m_jobCount;
        promise->addResult(std::move(result));
        promise->finish();
    };
    Result<std::shared_ptr<BodyStream>> view;
    if (++m_jobCount > m_mostJobs)
        view = fail(ErrorCode::TooManyRequests, u"this node draws %1 pictures already: try again in a moment"_s.arg(m_mostJobs));
    else if (rendererProgram().isEmpty())
        view = fail(ErrorCode::NotImplemented, u"this node draws no pictures: expected metrics-dashboard-renderer beside its program"_s);
    else
        view = beginView();

    const std::lock_guard lock(m_mutex);
    m_threads.remove_if([](const std::future<void> &each) { return each.wait_for(Millis(0)) == std::future_status::ready; });
    if (!view || m_isStopping)
        finish(view ? renderBrokenOff() : tl::unexpected(view.error()));
    else
        m_threads.push_back(
            std::async(std::launch::async, [this, finish, wanted = std::move(job), stream = *view] { finish(run(wanted, *stream)); }));
    return promise->future();
}

Result<std::string> RenderQueue::run(const RenderJob &job, BodyStream &view)
{
    const Millis deadline = m_clock.now() + job.timeout;
    const auto mayGoOn = [&] { return !m_isStopping && !(job.isUnwanted && *job.isUnwanted) && m_clock.now() < deadline; };
    const auto lines = wholeView(view, mayGoOn);
    view.cancel();
    auto file = lines.and_then([&](const std::string &text) { return draw(job.order, text, mayGoOn); });
    if (!file && m_clock.now() >= deadline) {
        const QString what = lines ? u"the picture was not drawn"_s : u"the data sources have not answered"_s;
        return fail(ErrorCode::Timeout, u"%1 within the timeout of %2 s"_s.arg(what).arg(job.timeout.count() / 1'000), u"render.timeout"_s);
    }
    return file;
}

Result<std::string> RenderQueue::draw(const RenderOrder &order, std::string_view lines, const std::function<bool()> &mayGoOn)
{
    while (!m_turns.tryAcquire(1, renderLookMs)) {
        if (!mayGoOn())
            return renderBrokenOff();
    }
    const QSemaphoreReleaser turn(m_turns);
    auto renderer = std::make_unique<RendererProcess>();
    if (const std::lock_guard lock(m_mutex); !m_idle.empty()) {
        renderer = std::move(m_idle.back());
        m_idle.pop_back();
    }
    auto file = renderer->draw(order, lines, mayGoOn);
    const std::lock_guard lock(m_mutex);
    m_idle.push_back(std::move(renderer));
    m_lastUse = m_clock.now();
    return file;
}

void RenderQueue::endIdleRenderers()
{
    const std::lock_guard lock(m_mutex);
    if (m_clock.now() - m_lastUse > std::chrono::minutes(10))
        m_idle.clear();
}

void RenderQueue::stop()
{
    std::list<std::future<void>> ending; // waited for once the lock is free
    const std::lock_guard lock(m_mutex);
    m_isStopping = true;
    ending.swap(m_threads);
}

} // namespace mdash
