#pragma once

#include "features/outage/mode/outagehost.h"
#include "platform/work/work.h"

namespace mdash {

/// A job that may take longer than a round, as on a slow database or a locked table. The rounds must go on meanwhile, or the sender would
/// lose its permit. Use from one thread.
template<class T>
class WorkerCall
{
public:
    static constexpr Millis usualPatience{500};

    /// Starts @p job, unless the previous one is in progress or has a result. Returns that result once. The job must capture values.
    template<class Job>
    std::optional<Result<T>> poll(const RunOnWorker &workers, Job job, Millis patience = usualPatience)
    {
        if (!isPending()) {
            m_state = std::make_shared<State>();
            auto run = [state = m_state, job = std::move(job)](OutageWork &work) {
                state->result = contained([&]() -> Result<T> { return job(work); });
                state->isDone = true;
            };
            workers(std::move(run), patience);
        }
        return m_state->isDone ? std::move(std::exchange(m_state, nullptr)->result) : std::nullopt;
    }
    [[nodiscard]] bool isPending() const { return m_state && (m_state.use_count() > 1 || m_state->isDone); }
    /// Ignores the result of the job in progress.
    void forget() { m_state.reset(); }

private:
    struct State
    {
        std::optional<Result<T>> result;
        std::atomic<bool> isDone{false};
    };
    std::shared_ptr<State> m_state;
};

} // namespace mdash
