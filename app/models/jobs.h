#pragma once

#include "base/error.h"
#include "models/keyedmodel.h"

#include <functional>

namespace mdash::console {

/// The running and finished jobs with their results. Pages start jobs, and the window lists them newest first.
class Jobs final : public QObject
{
    Q_OBJECT

public:
    explicit Jobs(QObject *parent = nullptr);

    /// As the messageId of a failure: the visible page reports it, so the window does not.
    static constexpr QLatin1StringView shownByPage{"job.shownByPage"};

    using Number = int;
    struct Job
    {
        Number number = 0;
        QString title, result;
        qint64 startedAt = 0;
        State state = State::Info; // State::Info while the job runs
        std::function<void()> cancel;
        Error error = {}; // why the job failed
        std::function<void()> retry = {};
        bool isCancelled = false;
        bool hasProgress = false;
        bool isAnnounced = false; // it has succeeded with a result of its own
    };

    /// @p title names the action, such as `Disable user kim`. @p cancel is called at most once. Without it, the job cannot be cancelled.
    Number start(const QString &title, std::function<void()> cancel = {});
    /// Reports progress. For a cancelled job, reports how much was completed anyway.
    void report(Number job, int done, int total);
    /// @p result is the message to show, "Done" by default. The window shows another one as a receipt. A cancelled job that finishes
    /// without progress reports was cancelled too late.
    void finish(Number job, const QString &result = {});
    /// @p retry starts a job for the remaining work. It is called at most once, possibly much later, so pass it only if that is safe.
    void fail(Number job, const Error &error, std::function<void()> retry = {});
    void cancel(Number job);
    void retry(Number job);

    [[nodiscard]] KeyedModel &rows() { return m_rows; }
    [[nodiscard]] int running() const;
    /// Oldest first.
    [[nodiscard]] const std::vector<Job> &all() const { return m_jobs; }

Q_SIGNALS:
    void changed();

private:
    void end(Number job, State state, const QString &result);
    void publish();
    [[nodiscard]] Job *find(Number job);

    std::vector<Job> m_jobs;
    KeyedModel m_rows;
    Number m_last = 0;
};

} // namespace mdash::console
