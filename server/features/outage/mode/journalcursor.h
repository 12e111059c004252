#pragma once

#include "features/outage/journal/outagejournal.h"
#include "features/outage/mode/outagehost.h"

#include <future>

namespace mdash {

/// Runs @p job on a worker and waits for its result. The job may outlive the call, so it must capture values.
template<class Job>
auto runOnWorker(const PostTo<OutageWork> &workers, Job job) -> std::invoke_result_t<Job, OutageWork &>
{
    constexpr std::chrono::seconds timeout{10};
    const auto promise = std::make_shared<std::promise<std::invoke_result_t<Job, OutageWork &>>>();
    auto result = promise->get_future();
    if (workers([promise, job = std::move(job)](OutageWork &work) { promise->set_value(job(work)); }) &&
        result.wait_for(timeout) == std::future_status::ready)
        return result.get();
    return fail(ErrorCode::Unavailable, userText("live.serverBusy", QStringLiteral("the server is too busy")));
}

/// How far one journal has been applied to one database.
class JournalCursor
{
public:
    using Filter = std::function<bool(const OutageEntry &)>;
    explicit JournalCursor(Filter isWanted) : m_isWanted(std::move(isWanted)) {}

    /// Applies entries for about two seconds. Returns true if it has reached what was the end of @p journal.
    Result<bool> advance(const OutageJournal &journal, const PostTo<OutageWork> &workers);

private:
    Filter m_isWanted;
    QString m_journalId;
    qint64 m_position = 0;
};

} // namespace mdash
