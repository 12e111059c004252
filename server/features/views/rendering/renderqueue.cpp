#include "features/views/rendering/renderqueue.h"

#include "base/try.h"
#include "features/views/panels/viewoutline.h"
#include "features/views/rendering/rendererprogram.h"
#include "platform/work/work.h"

#include <QPromise>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr int renderPollMs = 100;

tl::unexpected<Error> renderCancelled()
{
    return fail(ErrorCode::Unavailable, userText("rendering.cancelled", u"rendering was cancelled"_s));
}

Result<std::string> wholeView(BodyStream &view, const std::function<bool()> &shouldContinue)
{
    constexpr std::size_t maxMiB = 64;
    const auto event = std::make_shared<QSemaphore>();
    view.attach([event] { event->release(); });
    for (std::string lines; shouldContinue();) {
        BodyStream::State state{};
        const std::string part = view.take(state);
        lines += part;
        if (lines.size() > maxMiB << 20)
            return fail(ErrorCode::TooLarge,
                        userText("rendering.dataTooLarge", u"the panels contain more than %1 MiB of data: render fewer panels"_s, maxMiB));
        if (state == BodyStream::State::Finished)
            return failureAtEndOf(lines).map([&] { return std::move(lines); });
        if (state == BodyStream::State::Broken)
            break;
        view.drained();
        if (part.empty())
            event->tryAcquire(1, renderPollMs);
    }
    return renderCancelled();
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
    if (++m_jobCount > m_maxJobs)
        view = fail(ErrorCode::TooManyRequests,
                    userText("rendering.busy", u"this node is already rendering %1 images: try again in a moment"_s, m_maxJobs));
    else if (rendererProgram().isEmpty())
        view = fail(ErrorCode::NotImplemented,
                    userText("rendering.rendererMissing",
                             u"this node cannot render images: install metrics-dashboard-renderer in the same directory as the server"_s));
    else
        view = contained(beginView);

    const std::lock_guard lock(m_mutex);
    m_threads.remove_if([](const std::future<void> &each) { return each.wait_for(Millis(0)) == std::future_status::ready; });
    if (!view || m_isStopping)
        finish(view ? renderCancelled() : tl::unexpected(view.error()));
    else
        m_threads.push_back(std::async(std::launch::async, Work::current().bind([this, finish, wanted = std::move(job), stream = *view] {
            finish(contained([&] { return run(wanted, *stream); }));
        })));
    return promise->future();
}

Result<std::string> RenderQueue::run(const RenderJob &job, BodyStream &view)
{
    const Millis deadline = m_clock.now() + job.timeout;
    const auto shouldContinue = [&] { return !m_isStopping && !(job.isUnwanted && *job.isUnwanted) && m_clock.now() < deadline; };
    const auto lines = wholeView(view, shouldContinue);
    view.cancel();
    if (lines && job.checkView)
        TRY(job.checkView(*lines));
    auto file = lines.and_then([&](const std::string &text) { return draw(job.renderRequest, text, shouldContinue); });
    if (!file && m_clock.now() >= deadline) {
        const UserText what = lines ? userText("rendering.notFinished", u"rendering did not finish"_s)
                                    : userText("rendering.dataSourcesPending", u"the data sources did not respond"_s);
        return fail(ErrorCode::Timeout,
                    userText("rendering.timeout", u"%1 within the timeout of %2 s"_s, what, job.timeout.count() / 1'000),
                    u"render.timeout"_s);
    }
    return file;
}

Result<std::string> RenderQueue::draw(const RenderRequest &renderRequest, std::string_view lines,
                                      const std::function<bool()> &shouldContinue)
{
    while (!m_turns.tryAcquire(1, renderPollMs)) {
        if (!shouldContinue())
            return renderCancelled();
    }
    const QSemaphoreReleaser turn(m_turns);
    auto renderer = std::make_unique<RendererProcess>();
    if (const std::lock_guard lock(m_mutex); !m_idle.empty()) {
        renderer = std::move(m_idle.back());
        m_idle.pop_back();
    }
    auto file = renderer->draw(renderRequest, lines, shouldContinue);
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
    std::list<std::future<void>> ending; // waited for after the lock is released
    const std::lock_guard lock(m_mutex);
    m_isStopping = true;
    ending.swap(m_threads);
}

} // namespace mdash
