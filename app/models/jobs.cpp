#include "models/jobs.h"

#include "client/clusterclient.h"
#include "client/writeguard.h"
#include "models/errortext.h"
#include "models/texts.h"

#include <QDateTime>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr std::size_t maxJobs = 200;

} // namespace

Jobs::Jobs(QObject *parent)
    : QObject(parent), m_rows({{u"time"_s, tr("Time")}, {u"job"_s, tr("Job")}, {u"result"_s, tr("Result")}, {u"request"_s, tr("Request")}})
{}

Jobs::Number Jobs::start(const QString &title, std::function<void()> cancel)
{
    if (m_jobs.size() == maxJobs)
        m_jobs.erase(m_jobs.begin());
    m_jobs.push_back({++m_last, title, tr("Running"), QDateTime::currentMSecsSinceEpoch(), State::Info, std::move(cancel)});
    publish();
    return m_last;
}

Jobs::Job *Jobs::find(Number job)
{
    const auto found = std::find_if(m_jobs.begin(), m_jobs.end(), [job](const Job &each) { return each.number == job; });
    return found == m_jobs.end() ? nullptr : &*found;
}

void Jobs::report(Number job, int done, int total)
{
    Job *known = find(job);
    if (known)
        known->hasProgress = true;
    if (!known || (known->state != State::Info && (!known->isCancelled || done == 0)))
        return;
    if (known->isCancelled && done == total)
        known->state = State::Ok;
    known->result = !known->isCancelled ? tr("%1 of %2").arg(done).arg(total)
                    : done < total      ? tr("Cancelled after %1 of %2").arg(done).arg(total)
                                        : tr("Done before it could be cancelled");
    publish();
}

void Jobs::end(Number job, State state, const QString &result)
{
    if (Job *known = find(job); known && known->state == State::Info) {
        known->state = state;
        known->result = result;
        known->cancel = {};
        publish();
    }
}

void Jobs::finish(Number job, const QString &result)
{
    if (const Job *known = find(job); known && known->isCancelled && !known->hasProgress)
        return report(job, 1, 1);
    if (Job *known = find(job))
        known->isAnnounced = known->state == State::Info && !result.isEmpty();
    end(job, State::Ok, result.isEmpty() ? tr("Done") : result);
}

void Jobs::fail(Number job, const Error &error, std::function<void()> retry)
{
    Job *known = find(job);
    // a node already received the request and may have applied it
    if (known && known->isCancelled && error.messageId != ClusterClient::notSent) {
        known->isCancelled = false;
        known->state = State::Info;
    }
    if (known && known->state == State::Info) {
        known->error = error;
        known->retry = std::move(retry);
    }
    end(job, error.detail.endsWith(WriteGuard::declinedText()) ? State::Skipped : State::Down, error.detail);
}

void Jobs::retry(Number job)
{
    if (Job *known = find(job); known && known->retry)
        std::exchange(known->retry, {})();
}

void Jobs::cancel(Number job)
{
    Job *known = find(job);
    if (!known || !known->cancel)
        return;
    const auto stop = std::exchange(known->cancel, {});
    known->isCancelled = true;
    end(job, State::Skipped, tr("Cancelled"));
    stop();
}

int Jobs::running() const
{
    return static_cast<int>(std::count_if(m_jobs.begin(), m_jobs.end(), [](const Job &job) { return job.state == State::Info; }));
}

void Jobs::publish()
{
    std::vector<Row> rows;
    for (const Job &job : m_jobs) {
        const auto request = job.state == State::Down ? requestOf(job.error) : std::nullopt;
        rows.push_back({QString::number(job.number),
                        {{timeText(job.startedAt), job.number},
                         {job.title, {}, State::None, job.title},
                         {job.result, {}, job.state, job.result},
                         {request ? request->node + u" · "_s + request->endpoint : QString(),
                          {},
                          State::None,
                          request ? errorDetails(job.error) : QString()}},
                        {},
                        job.number});
    }
    m_rows.setRows(rows);
    Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_jobs.cpp"
