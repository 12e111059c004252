#pragma once

#include "base/clock.h"
#include "features/rendering/rendererprocess.h"
#include "platform/cluster/bootclock.h"
#include "platform/work/bodystream.h"

#include <QFuture>
#include <QSemaphore>

#include <future>
#include <list>

namespace mdash {

struct RenderJob
{
    RenderOrder order;
    Millis timeout{60'000}; // for data, waiting and drawing together
    std::shared_ptr<const std::atomic<bool>> isUnwanted{}; // may be null
};

/// Pictures under way on this node. Each waits on a thread of its own for its data, then for one of two renderers. Thread-safe.
class RenderQueue
{
public:
    using BeginView = std::function<Result<std::shared_ptr<BodyStream>>()>;

    RenderQueue(const BootClock &clock, qint64 mostJobs) : m_clock(clock), m_mostJobs(mostJobs) {}
    ~RenderQueue() { stop(); }

    /// Calls @p beginView at once if there is room. Fails as that does, or with NotImplemented (no renderer), TooManyRequests, Timeout.
    [[nodiscard]] QFuture<Result<std::string>> render(RenderJob job, const BeginView &beginView);
    void endIdleRenderers();
    void stop();

private:
    Result<std::string> run(const RenderJob &job, BodyStream &view);
    Result<std::string> draw(const RenderOrder &order, std::string_view lines, const std::function<bool()> &mayGoOn);

    const BootClock &m_clock;
    const qint64 m_mostJobs;
    std::atomic<qint64> m_jobCount{0};
    std::atomic<bool> m_isStopping{false};
    QSemaphore m_turns{2};
    std::mutex m_mutex; // guards what follows
    std::vector<std::unique_ptr<RendererProcess>> m_idle;
    Millis m_lastUse{0};
    std::list<std::future<void>> m_threads;
};

} // namespace mdash
