#include "pages/access/changeplan.h"

#include "models/dependants.h"

#include <QSet>
#include <QWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

ChangePlan::ChangePlan(ClusterClient &client, Jobs &jobs, QObject *parent)
    : QObject(parent), m_client(client), m_jobs(jobs),
      m_rows({{u"about"_s, tr("Target")}, {u"change"_s, tr("Change")}, {u"status"_s, tr("Status")}})
{
    m_publishing.setSingleShot(true);
    m_publishing.setInterval(250);
    connect(&m_publishing, &QTimer::timeout, this, &ChangePlan::publish);
}

ChangePlan::~ChangePlan()
{
    if (!m_ticket)
        return;
    m_ticket->isCancelled = true;
    const auto cancelJob = [&jobs = m_jobs, job = m_job] { jobs.cancel(job); };
    QMetaObject::invokeMethod(&m_jobs, cancelJob, Qt::QueuedConnection); // queued, because the window may be partly destroyed
}

void ChangePlan::add(const AccessChanges &changes, Stage stage)
{
    QSet<QString> keys;
    for (const AccessChange &change : changes)
        keys.insert(change.key);
    std::erase_if(m_entries, [&](const auto &each) {
        const Entry &entry = each.second;
        if (entry.stage == Stage::Queued || entry.stage == Stage::Running)
            return false;
        if (entry.stage == Stage::Planned || (entry.stage == Stage::Failed && entry.wasPending))
            return stage != Stage::AwaitingConfirmation && keys.contains(entry.change.key);
        return entry.stage == Stage::AwaitingConfirmation || !m_job;
    });
    for (const AccessChange &change : changes) {
        if (keys.remove(change.key))
            m_entries.emplace(++m_last, Entry{.change = change, .stage = stage, .wasPending = stage == Stage::Planned});
    }
    examineNext();
    start();
}

void ChangePlan::collect(const AccessChanges &changes)
{
    add(changes, Stage::Planned);
}

void ChangePlan::setResult(const AccessChanges &changes)
{
    constexpr std::size_t maxUrgentUnconfirmed = 5;
    const bool isBulk = changes.size() > (std::ranges::all_of(changes, &AccessChange::isUrgent) ? maxUrgentUnconfirmed : 1);
    const bool isRisky = std::ranges::any_of(changes, [this](const AccessChange &each) { return each.destroys || isOwn(each); });
    add(changes, isBulk || isRisky ? Stage::AwaitingConfirmation : Stage::Queued);
}

bool ChangePlan::isShown() const
{
    const auto *page = qobject_cast<const QWidget *>(parent());
    return page && page->isVisible();
}

bool ChangePlan::isOwn(const AccessChange &change) const
{
    return change.about.compare(m_client.state().user, Qt::CaseInsensitive) == 0;
}

void ChangePlan::keep(AccessChange change, const StepsOutcome &outcome)
{
    add({}, Stage::Done);
    change.steps = outcome.left;
    m_entries.emplace(++m_last, outcome.result ? Entry{std::move(change), Stage::Done}
                                               : Entry{std::move(change), Stage::Failed, outcome.result.error().detail});
    publish();
}

void ChangePlan::queue(Stage from)
{
    std::erase_if(m_entries, [&](const auto &each) {
        return each.second.stage == Stage::Cancelled || (each.second.stage == Stage::Done && from == Stage::Planned && !m_job);
    });
    for (auto &[number, entry] : m_entries) {
        const bool wasBlocked = from == Stage::Failed && !entry.change.usagePath.isEmpty(); // so it was never confirmed
        if (entry.stage == from)
            entry.stage = wasBlocked ? Stage::AwaitingConfirmation : Stage::Queued;
    }
    examineNext();
    start();
}

void ChangePlan::undo()
{
    AccessChanges inverses;
    for (auto each = m_entries.rbegin(); each != m_entries.rend(); ++each) {
        if (each->second.stage == Stage::Done && each->second.change.inverse)
            inverses.push_back(each->second.change.inverse());
    }
    add(inverses, std::ranges::any_of(inverses, &AccessChange::destroys) ? Stage::AwaitingConfirmation : Stage::Queued);
}

void ChangePlan::cancel()
{
    m_jobs.cancel(m_job);
    stop();
}

/// If @p failure is set, queued changes that were not staged fail with it, so that they can be retried.
void ChangePlan::stop(const QString &failure)
{
    for (auto &[number, entry] : m_entries) {
        if (entry.stage != Stage::Queued)
            continue;
        entry.stage = entry.wasPending ? Stage::Planned : failure.isEmpty() ? Stage::Cancelled : Stage::Failed;
        entry.failure = failure;
    }
    if (m_ticket)
        m_client.cancel(*m_ticket);
    publish();
}

void ChangePlan::drop(std::initializer_list<Stage> stages)
{
    std::erase_if(m_entries, [stages](const auto &each) { return std::ranges::count(stages, each.second.stage) > 0; });
    publish();
}

void ChangePlan::remove(const QStringList &keys)
{
    for (const QString &key : keys) {
        if (const auto found = m_entries.find(key.toInt()); found != m_entries.end() && found->second.stage != Stage::Running)
            m_entries.erase(found);
    }
    publish();
}

ChangePlan::Counts ChangePlan::counts() const
{
    Counts counts;
    for (const auto &[number, entry] : m_entries) {
        counts.planned += entry.stage == Stage::Planned;
        counts.requested += entry.stage == Stage::AwaitingConfirmation;
        counts.underWay += entry.stage == Stage::Queued || entry.stage == Stage::Running;
        counts.done += entry.stage == Stage::Done;
        counts.failed += entry.stage == Stage::Failed;
        counts.cancelled += entry.stage == Stage::Cancelled;
        counts.undoable += entry.stage == Stage::Done && entry.change.inverse;
    }
    return counts;
}

std::optional<ChangePlan::Confirmation> ChangePlan::prompt() const
{
    constexpr qsizetype maxNamed = 100;
    QStringList messages, destroyed;
    const AccessChange *last = nullptr;
    QString warning;
    for (const auto &[number, entry] : m_entries) {
        if (entry.stage != Stage::AwaitingConfirmation)
            continue;
        last = &entry.change;
        if (messages.size() < maxNamed && !last->usagePath.isEmpty())
            return {};
        if (messages.size() < maxNamed)
            messages.append((last->title() + u". "_s + last->impact).simplified());
        if (isOwn(*last))
            warning = tr("This affects your own account, so you may lose access.") + u'\n';
        if (last->destroys)
            destroyed.append(last->about);
    }
    const int count = counts().requested;
    if (count <= 1)
        return last ? std::optional(Confirmation{last->title() + u'?', (warning + last->impact).trimmed(), last->what, destroyed.value(0)})
                    : std::nullopt;
    if (count > maxNamed)
        messages.append(tr("… and %L1 more").arg(count - maxNamed));
    return Confirmation{tr("Apply %1 changes?").arg(count), warning + messages.join(u'\n'), tr("Apply %1 changes").arg(count),
                        destroyed.size() > 1 ? QString::number(destroyed.size()) : destroyed.value(0)};
}

AccessChange ChangePlan::lastChange() const
{
    const auto last = std::find_if(m_entries.rbegin(), m_entries.rend(), [](const auto &each) {
        return each.second.stage != Stage::Planned && each.second.stage != Stage::AwaitingConfirmation;
    });
    return last == m_entries.rend() ? AccessChange() : last->second.change;
}

QStringList ChangePlan::warnings() const
{
    QStringList titles;
    for (const auto &[number, entry] : m_entries) {
        if (entry.stage == Stage::Done && entry.change.warning && !entry.change.warning->isEmpty())
            titles.append(entry.change.title());
    }
    return titles;
}

void ChangePlan::start()
{
    const int count = counts().underWay;
    if (m_job) {
        m_total = m_applied + static_cast<int>(m_failures.size()) + count;
    } else if (count > 0) {
        const auto first = std::ranges::find_if(m_entries, [](const auto &each) { return each.second.stage == Stage::Queued; });
        m_total = count;
        m_job = m_jobs.start(count == 1 ? first->second.change.title() : tr("Apply %1 changes").arg(count), [plan = QPointer(this)] {
            if (plan)
                plan->stop();
        });
        runNext();
    }
    publish();
}

void ChangePlan::runNext()
{
    const auto isQueued = [](const auto &each) { return each.second.stage == Stage::Queued; };
    // The user's own account comes last, because that change may end the session.
    const auto isQueuedForOthers = [&](const auto &each) { return isQueued(each) && !isOwn(each.second.change); };
    auto next = std::ranges::find_if(
        m_entries, [&](const auto &each) { return isQueuedForOthers(each) && each.second.change.isUrgent && !each.second.wasPending; });
    if (next == m_entries.end())
        next = std::ranges::find_if(m_entries, isQueuedForOthers);
    if (next == m_entries.end())
        next = std::ranges::find_if(m_entries, isQueued);
    if (next == m_entries.end())
        return end();
    next->second.stage = Stage::Running;
    m_ticket =
        std::make_shared<ChangeTicket>(ChangeTicket{m_total == 1 ? next->second.change.title() : tr("Apply %1 changes").arg(m_total)});
    runChangeSteps(m_client, this, m_ticket, next->second.change.steps,
                   [this, running = next->first](const StepsOutcome &outcome) { onOutcome(running, outcome); });
}

void ChangePlan::onOutcome(int number, const StepsOutcome &outcome)
{
    const bool wasCancelled = std::exchange(m_ticket, {})->isCancelled;
    Entry &entry = m_entries[number];
    entry.change.steps = outcome.left;
    if (outcome.result) {
        entry.stage = Stage::Done;
        ++m_applied;
    } else if (const Error &error = outcome.result.error(); error.messageId == ClusterClient::notSent && !outcome.hasChanged) {
        entry.stage = entry.wasPending ? Stage::Planned : Stage::Cancelled;
        if (!wasCancelled)
            cancel(); // declining the production guard once cancels the whole batch
    } else if (MaybeChange confirmed = entry.change.confirmedAfter ? entry.change.confirmedAfter(error) : MaybeChange()) {
        m_toConfirm.push_back(std::move(*confirmed));
        m_entries.erase(number);
    } else {
        entry.stage = Stage::Failed;
        entry.failure = error.detail;
        m_failures.append(tr("%1: %2").arg(entry.change.about, error.detail));
        if (error.messageId == ClusterClient::notSent || m_client.state().phase != ConnectionState::Phase::Online)
            stop(error.detail); // the remaining changes would fail the same way
    }
    schedulePublish();
    runNext();
}

void ChangePlan::end()
{
    constexpr qsizetype maxNamed = 5;
    m_jobs.report(m_job, m_applied, m_total);
    const bool needsConfirmation = !m_toConfirm.empty();
    if (needsConfirmation) // only now, so that the question does not grow while the user reads it
        add(std::exchange(m_toConfirm, {}), Stage::AwaitingConfirmation);
    if (m_failures.isEmpty() && needsConfirmation && m_applied == 0)
        m_jobs.cancel(m_job);
    else if (m_failures.isEmpty())
        m_jobs.finish(m_job);
    else
        m_jobs.fail(m_job,
                    {ErrorCode::Unprocessable, m_failures.mid(0, maxNamed).join(u' '), isShown() ? Jobs::shownByPage : QString(), {}});
    m_job = 0;
    m_applied = 0;
    m_failures.clear();
    publish();
    Q_EMIT ended();
}

void ChangePlan::examineNext()
{
    const auto next = std::ranges::find_if(
        m_entries, [](const auto &each) { return each.second.stage != Stage::Failed && !each.second.change.usagePath.isEmpty(); });
    if (m_isExamining || next == m_entries.end())
        return;
    m_isExamining = true;
    m_client.fetch<DependantsReport>({.path = next->second.change.usagePath}, this,
                                     [this, number = next->first](const Result<DependantsReport> &report) {
                                         m_isExamining = false;
                                         if (const auto found = m_entries.find(number); found != m_entries.end())
                                             takeDependants(found->second, report);
                                         schedulePublish();
                                         examineNext();
                                     });
}

void ChangePlan::takeDependants(Entry &entry, const Result<DependantsReport> &report)
{
    const QString blocking = report ? blockingDependantsText(report->uses) : QString();
    if (!blocking.isEmpty() && entry.stage == Stage::AwaitingConfirmation) {
        entry.stage = Stage::Failed;
        entry.failure = tr("The server would refuse this.") + u' ' + blocking;
        return;
    }
    const QString found = report ? dependantsText(report->uses) : tr("Could not check what depends on it: %1").arg(report.error().detail);
    entry.change.usagePath.clear();
    entry.change.impact += u'\n' + (found.isEmpty() ? tr("Nothing depends on it.") : found);
}

void ChangePlan::schedulePublish()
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
        if (entry.stage != Stage::Planned && entry.stage != Stage::Failed)
            continue;
        const QString open = (tr("Not applied yet.") + u' ' + change.impact).simplified();
        const Cell status =
            entry.stage == Stage::Failed ? Cell{entry.failure, 0, State::Down, entry.failure} : Cell{open, 1, State::Planned, open};
        shown.push_back({QString::number(number), {{change.about, number}, {change.what, {}, State::None, change.what}, status}});
    }
    m_rows.setRows(shown);
    if (m_job)
        m_jobs.report(m_job, m_applied, m_total);
    Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_changeplan.cpp"
