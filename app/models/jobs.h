#pragma once

#include "base/error.h"
#include "models/keyedmodel.h"

#include <functional>

namespace mdash::console {

/// What was ordered, what came of it, and what still runs; newest first in the window. Pages start jobs, the window shows them.
class Jobs final : public QObject
{
    Q_OBJECT

public:
    explicit Jobs(QObject *parent = nullptr);

    using Number = int;
    /// @p title is the act, such as `Disable user kim`. @p cancel is called at most once; without it the job cannot be cancelled.
    Number start(const QString &title, std::function<void()> cancel = {});
    void report(Number job, int done, int total);
    /// @p result is a sentence; empty: "Done".
    void finish(Number job, const QString &result = {});
    void fail(Number job, const Error &error);
    void cancel(Number job);

    [[nodiscard]] KeyedModel &rows() { return m_rows; }
    [[nodiscard]] int running() const;
    [[nodiscard]] bool canCancel(Number job) const;

Q_SIGNALS:
    void changed();

private:
    struct Job
    {
        Number number = 0;
        QString title, result;
        qint64 startedAt = 0;
        State state = State::Info; // while it runs
        std::function<void()> cancel;
    };

    void end(Number job, State state, const QString &result);
    void publish();
    [[nodiscard]] Job *find(Number job);

    std::vector<Job> m_jobs;
    KeyedModel m_rows;
    Number m_last = 0;
};

} // namespace mdash::console
