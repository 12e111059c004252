#include "pages/access/changeplan.h"

#include "client/writeguard.h"
#include "pages/access/accessrows.h"

#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

ChangePlan::ChangePlan(ClusterClient &client, Jobs &jobs, QObject *parent)
    : QObject(parent), m_client(client), m_jobs(jobs),
      m_rows({{u"about"_s, tr("Concerns")}, {u"change"_s, tr("Change")}, {u"result"_s, tr("Result")}})
{
    m_publishing.setSingleShot(true);
    m_publishing.setInterval(250);
    connect(&m_publishing, &QTimer::timeout, this, &ChangePlan::publish);
}

void ChangePlan::collect(const AccessChanges &changes)
{
    QSet<QString> keys;
    for (const AccessChange &change : changes)
        keys.insert(change.key);
    std::erase_if(m_entries, [&](const auto &each) {
        const Entry &entry = each.second;
        const bool isOpen = entry.stage == Stage::Planned || entry.stage == Stage::Failed;
        return (entry.stage == Stage::Done && !m_job) || (isOpen && keys.contains(entry.change.key));
    });
    for (const AccessChange &change : changes) {
        if (keys.remove(change.key))
            m_entries.emplace(++m_last, Entry{change});
    }
    examineNext();
    publish();
}

void ChangePlan::take(const AccessChanges &changes)
{
    collect(changes);
    if (changes.size() == 1 && changes.front().inverse && changes.front().impact.isEmpty() && counts().planned == 1)
        apply();
}

void ChangePlan::keep(AccessChange change, const StepsOutcome &outcome)
{
    if (outcome.result && !change.inverse)
        return;
    collect({});
    change.steps = outcome.left;
    m_entries.emplace(++m_last, outcome.result ? Entry{std::move(change), Stage::Done}
                                               : Entry{std::move(change), Stage::Failed, outcome.result.error().detail});
    publish();
}

void ChangePlan::queue(Stage from)
{
    for (auto &[number, entry] : m_entries) {
        if (entry.stage == from)
            entry.stage = Stage::Queued;
    }
    start();
}

void ChangePlan::undo()
{
    AccessChanges inverses;
    for (auto each = m_entries.begin(); each != m_entries.end();) {
        const Entry &entry = each->second;
        const bool isUndone = entry.stage == Stage::Done && entry.change.inverse;
        if (isUndone)
            inverses.push_back(entry.change.inverse());
        each = isUndone ? m_entries.erase(each) : std::next(each);
    }
    const Stage stage = std::ranges::any_of(inverses, &AccessChange::destroys) ? Stage::Planned : Stage::Queued;
    for (auto each = inverses.rbegin(); each != inverses.rend(); ++each)
        m_entries.emplace(++m_last, Entry{*each, stage});
    examineNext();
    start();
}

void ChangePlan::stop()
{
    for (auto &[number, entry] : m_entries) {
        if (entry.stage == Stage::Queued)
            entry.stage = Stage::Planned;
    }
    publish();
}

void ChangePlan::discard(const QStringList &keys)
{
    const QSet<QString> chosen(keys.begin(), keys.end());
    std::erase_if(m_entries, [&chosen](const auto &each) {
        return each.second.stage != Stage::Running && (chosen.isEmpty() || chosen.contains(QString::number(each.first)));
    });
    publish();
}

ChangePlan::Counts ChangePlan::counts() const
{
    Counts counts;
    for (const auto &[number, entry] : m_entries) {
        counts.planned += entry.stage == Stage::Planned;
        counts.underWay += entry.stage == Stage::Queued || entry.stage == Stage::Running;
        counts.done += entry.stage == Stage::Done;
        counts.failed += entry.stage == Stage::Failed;
        counts.undoable += entry.stage == Stage::Done && entry.change.inverse;
        counts.unexamined += !entry.change.usagePath.isEmpty();
    }
    return counts;
}

ChangePlan::Losses ChangePlan::losses() const
{
    constexpr qsizetype mostNamed = 3;
    Losses losses;
    QStringList sentences;
    for (const auto &[number, entry] : m_entries) {
        if (entry.stage != Stage::Planned || !entry.change.destroys)
            continue;
        losses.numbers.append(number);
        losses.name = entry.change.about;
        if (sentences.size() < mostNamed)
            sentences.append(tr("%1: %2. %3").arg(entry.change.about, entry.change.what, entry.change.impact));
    }
    if (losses.numbers.size() > mostNamed)
        sentences.append(tr("Further deletions in the plan: %1.").arg(losses.numbers.size() - mostNamed));
    if (losses.numbers.size() > 1)
        losses.name = QString::number(losses.numbers.size());
    losses.impact = sentences.join(u' ');
    return losses;
}

void ChangePlan::start()
{
    const auto first = std::ranges::find_if(m_entries, [](const auto &each) { return each.second.stage == Stage::Queued; });
    if (!m_job && first != m_entries.end()) {
        const int count = counts().underWay;
        const AccessChange &change = first->second.change;
        const QString title = count == 1 ? tr("%1: %2").arg(change.about, change.what) : tr("Apply %1 changes").arg(count);
        m_job = m_jobs.start(title, [plan = QPointer(this)] {
            if (plan)
                plan->stop();
        });
        runNext();
    }
    publish();
}

void ChangePlan::runNext()
{
    for (auto &[number, entry] : m_entries) {
        if (entry.stage != Stage::Queued)
            continue;
        entry.stage = Stage::Running;
        return runChangeSteps(m_client, this, entry.change.steps,
                              [this, running = number](const StepsOutcome &outcome) { onOutcome(running, outcome); });
    }
    end();
}

void ChangePlan::onOutcome(int number, const StepsOutcome &outcome)
{
    Entry &entry = m_entries[number];
    entry.stage = outcome.result ? Stage::Done : Stage::Failed;
    entry.change.steps = outcome.left;
    ++m_finished;
    if (!outcome.result) {
        const Error &error = outcome.result.error();
        entry.failure = error.detail;
        m_failures.append(tr("%1: %2").arg(entry.change.about, error.detail));
        if (error.messageId == WriteGuard::refusal || m_client.state().phase != ConnectionState::Phase::Online)
            stop(); // all others would fare the same
    }
    publishSoon();
    runNext();
}

void ChangePlan::end()
{
    constexpr qsizetype mostNamed = 5;
    if (m_failures.isEmpty())
        m_jobs.finish(m_job);
    else
        m_jobs.fail(m_job, {ErrorCode::Unprocessable, m_failures.mid(0, mostNamed).join(u' '), {}, {}});
    m_job = 0;
    m_finished = 0;
    m_failures.clear();
    publish();
    Q_EMIT ended();
}

void ChangePlan::examineNext()
{
    const auto next = std::ranges::find_if(m_entries, [](const auto &each) { return !each.second.change.usagePath.isEmpty(); });
    if (m_isExamining || next == m_entries.end())
        return;
    m_isExamining = true;
    m_client.ask<DependantsReport>(
        {.path = next->second.change.usagePath}, this, [this, number = next->first](const Result<DependantsReport> &report) {
            m_isExamining = false;
            if (const auto found = m_entries.find(number); found != m_entries.end()) {
                AccessChange &change = found->second.change;
                change.usagePath.clear();
                change.impact +=
                    u' ' + (report ? dependantsText(*report) : tr("What depends on it is not known: %1").arg(report.error().detail));
            }
            publishSoon();
            examineNext();
        });
}

Cell ChangePlan::resultCell(const Entry &entry)
{
    const QString &impact = entry.change.impact;
    switch (entry.stage) {
    case Stage::Planned: return impact.isEmpty() ? Cell{tr("Planned"), 1, State::Unknown} : Cell{impact, 1, State::Warning, impact};
    case Stage::Queued: return {tr("Waits"), 2, State::Unknown};
    case Stage::Running: return {tr("Running"), 3, State::Info};
    case Stage::Done: return {tr("Done"), 4, State::Ok};
    case Stage::Failed: break;
    }
    return {entry.failure, 0, State::Down, entry.failure};
}

void ChangePlan::publishSoon()
{
    if (!m_publishing.isActive())
        m_publishing.start();
}

void ChangePlan::publish()
{
    m_publishing.stop();
    std::vector<Row> shown;
    for (const auto &[number, entry] : m_entries) {
        const AccessChange &change = entry.change;
        shown.push_back(
            {QString::number(number), {{change.about, number}, {change.what, {}, State::None, change.what}, resultCell(entry)}});
    }
    m_rows.setRows(shown);
    if (m_job)
        m_jobs.report(m_job, m_finished, m_finished + counts().underWay);
    Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_changeplan.cpp"
