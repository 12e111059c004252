#include "platform/cluster/workmonitor.h"

#include "platform/storage/database.h"
#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

UserText causeOfFailedWork(const Error &error)
{
    return isLocked(error) ? userText("outage.lockHeld", u"another transaction holds a lock"_s) : error.detail;
}

WorkMonitor::Reporter::Reporter(std::shared_ptr<WorkMonitor> monitor, Work work) : m_monitor(std::move(monitor))
{
    const std::lock_guard lock(m_monitor->m_mutex);
    m_wait = m_monitor->m_waits.insert(m_monitor->m_waits.end(), Wait{work});
}

WorkMonitor::Reporter::~Reporter()
{
    const std::lock_guard lock(m_monitor->m_mutex);
    m_monitor->m_waits.erase(m_wait);
}

void WorkMonitor::Reporter::watch(const Database &database)
{
    const std::lock_guard lock(m_monitor->m_mutex);
    m_wait->awaited = database.awaitedStatement();
}

void WorkMonitor::Reporter::setError(const Error *error)
{
    const std::lock_guard lock(m_monitor->m_mutex);
    m_wait->cause = error ? causeOfFailedWork(*error) : UserText();
    m_wait->isFailing = error && (m_wait->isFailing || !isLocked(*error));
    if (!error)
        m_wait->age = {};
}

bool WorkMonitor::Reporter::isWaiting() const
{
    const std::lock_guard lock(m_monitor->m_mutex);
    return m_wait->isFailing || !m_wait->cause.isEmpty();
}

/// States never wait long for a lock. They must fail before the database ends their idle transaction, after which they begin again.
void WorkMonitor::observe(Millis elapsed)
{
    constexpr Millis patienceOfStates{6'000};
    const std::lock_guard lock(m_mutex);
    for (Wait &wait : m_waits) {
        const qint64 awaited = wait.awaited ? wait.awaited->load() : 0;
        const bool isUnanswered = std::exchange(wait.lastAwaited, awaited) == awaited && awaited != 0;
        wait.age = isUnanswered || !wait.cause.isEmpty() ? wait.age + elapsed : Millis(0);
        wait.isFailing |= wait.age >= (wait.work == Work::States && wait.cause.isEmpty() ? patienceOfStates : patience);
        if (wait.isFailing && wait.cause.isEmpty())
            wait.cause = userText("outage.noResponse", u"a statement gets no response"_s);
    }
}

std::optional<WorkMonitor::Failure> WorkMonitor::failure(std::optional<Work> work) const
{
    const std::lock_guard lock(m_mutex);
    const bool storesStates = std::ranges::any_of(m_waits, [](const Wait &each) { return each.work == Work::States && !each.isFailing; });
    const Wait *oldest = nullptr, *ofStates = nullptr;
    for (const Wait &each : m_waits) {
        if (!each.isFailing || each.work != work.value_or(each.work))
            continue;
        if (each.work != Work::States && (!oldest || each.age > oldest->age))
            oldest = &each;
        else if (each.work == Work::States && !storesStates && (!ofStates || each.age < ofStates->age))
            ofStates = &each;
    }
    if (ofStates && (!oldest || ofStates->age > oldest->age))
        oldest = ofStates;
    return oldest ? std::optional(Failure{oldest->age, oldest->cause}) : std::nullopt;
}

bool WorkMonitor::isWaiting(Work work) const
{
    const std::lock_guard lock(m_mutex);
    return std::ranges::any_of(m_waits,
                               [&](const Wait &each) { return each.work == work && (each.age > Millis(0) || !each.cause.isEmpty()); });
}

} // namespace mdash
