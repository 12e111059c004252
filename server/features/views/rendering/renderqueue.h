#pragma once

#include "base/clock.h"
#include "features/views/rendering/rendererprocess.h"
#include "platform/cluster/bootclock.h"
#include "platform/work/bodystream.h"

#include <QFuture>
#include <QSemaphore>

#include <future>
#include <list>

namespace mdash {

struct RenderJob
{
    RenderRequest renderRequest;
    Millis timeout{60'000}; // total for querying, queueing and rendering
    std::shared_ptr<const std::atomic<bool>> isUnwanted{}; // may be null
    /// Optional. Gets the lines of the view on the job's thread before they are drawn. An error ends the job.
    std::function<Result<void>(std::string_view)> checkView{};
};

/// The render jobs in progress on this node. Each has its own thread, which waits for the data and then for one of two renderers.
/// Thread-safe.
class RenderQueue
{
public:
    using BeginView = std::function<Result<std::shared_ptr<BodyStream>>()>;

    RenderQueue(const BootClock &clock, qint64 maxJobs) : m_clock(clock), m_maxJobs(maxJobs) {}
    ~RenderQueue() { stop(); }

    /// Calls @p beginView immediately if there is capacity. Fails with its error, or with NotImplemented (no renderer), TooManyRequests or
    /// Timeout.
    [[nodiscard]] QFuture<Result<std::string>> render(RenderJob job, const BeginView &beginView);
    void endIdleRenderers();
    void stop();

private:
    Result<std::string> run(const RenderJob &job, BodyStream &view);
    Result<std::string> draw(const RenderRequest &renderRequest, std::string_view lines, const std::function<bool()> &shouldContinue);

    const BootClock &m_clock;
    const qint64 m_maxJobs;
    std::atomic<qint64> m_jobCount{0};
    std::atomic<bool> m_isStopping{false};
    QSemaphore m_turns{2};
    std::mutex m_mutex; // guards the members below
    std::vector<std::unique_ptr<RendererProcess>> m_idle;
    Millis m_lastUse{0};
    std::list<std::future<void>> m_threads;
};

} // namespace mdash
