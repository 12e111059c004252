#include "features/alerting/integrations/forwardingmemory.h"

#include "features/alerting/outbox/notifiedset.h"
#include "platform/cluster/outagetimers.h"

namespace mdash {

void ForwardingMemory::markCurrent(TimePoint now, Millis pause)
{
    constexpr Millis tolerance{10'000};
    const std::lock_guard lock(m_mutex);
    if (now > m_overdueAt) {
        m_outageFrom = m_currentAt - storingTime;
        m_outageTo = now;
        m_notedSince = TimePoint::max();
        m_firingBeforeOutage.clear();
        for (const ForwardedAlerts &each : m_kept) {
            for (const AlertInstance &alert : each.alerts)
                m_firingBeforeOutage.insert(instanceHashOf(alert));
        }
    }
    m_currentAt = now;
    m_overdueAt = now + pause + tolerance;
}

void ForwardingMemory::markCovered(TimePoint now)
{
    const std::lock_guard lock(m_mutex);
    m_currentAt = now;
    m_overdueAt = now + replayTime;
    m_notedSince = TimePoint::max();
}

ForwardingMemory::Firing ForwardingMemory::firingOf(const AlertInstance &alert)
{
    return {alert.orgId, instanceHashOf(alert), alert.startsAt};
}

void ForwardingMemory::noteStored(const std::vector<AlertInstance> &alerts)
{
    const std::lock_guard lock(m_mutex);
    for (const AlertInstance &alert : alerts) {
        Stored &stored = m_stored[firingOf(alert)];
        stored.lastSeenAt = m_currentAt;
        stored.isResolved = !alert.isFiring();
        if (alert.isFiring())
            stored.firstFiringAt = std::min(stored.firstFiringAt, m_currentAt);
    }
    std::erase_if(m_stored, [this](const auto &entry) { return entry.second.lastSeenAt < m_currentAt - retention; });
    m_notedSince = std::clamp(m_notedSince, m_currentAt - retention, m_currentAt);
    m_notedAt = m_currentAt;
}

void ForwardingMemory::takeOver(const ForwardingMemory &previous, TimePoint copiedAt, TimePoint evaluatedTo)
{
    const std::scoped_lock lock(m_mutex, previous.m_mutex);
    m_currentAt = m_overdueAt = m_takenOverAt = std::min(copiedAt, std::max(evaluatedTo, previous.m_notedSince));
    for (const auto &[firing, stored] : previous.m_stored) {
        if (stored.firstFiringAt <= previous.m_notedAt - storingTime) // the lease holder has had a round since
            m_forwardedBeforeTakeover.insert(firing);
        if (stored.isResolved)
            m_resolvedBeforeTakeover.insert(firing);
    }
}

void ForwardingMemory::keep(std::vector<ForwardedAlerts> all)
{
    const std::lock_guard lock(m_mutex);
    m_kept = std::move(all);
}

void ForwardingMemory::add(ForwardedAlerts more)
{
    std::erase_if(more.alerts, std::not_fn(&AlertInstance::isFiring));
    const std::lock_guard lock(m_mutex);
    m_kept.push_back(std::move(more));
}

std::vector<ForwardedAlerts> ForwardingMemory::takeDue(TimePoint now, const IsFiring &isFiring)
{
    std::unique_lock lock(m_mutex);
    if (now <= m_overdueAt || now < m_resentAt + resendInterval)
        return {};
    m_resentAt = now;
    std::vector<ForwardedAlerts> due = m_kept;
    lock.unlock();
    for (ForwardedAlerts &each : due)
        std::erase_if(each.alerts, std::not_fn(isFiring));
    return due;
}

void ForwardingMemory::replayMissed(std::vector<AlertInstance> &alerts, TimePoint now) const
{
    constexpr Millis detectionTime{20'000}; // if only writes fail, rounds succeed until the shard leases have expired
    const std::lock_guard lock(m_mutex);
    if (now >= m_outageTo + replayTime)
        return;
    const TimePoint earliestStart = std::max(m_outageFrom - detectionTime, m_takenOverAt - storingTime);
    const auto isMissedSince = [this](TimePoint start, const AlertInstance &alert) {
        return !alert.isFiring() && alert.resolvedAt >= m_outageFrom && alert.startsAt >= start && alert.startsAt <= m_outageTo &&
               !m_firingBeforeOutage.contains(instanceHashOf(alert));
    };
    if (m_takenOverAt >= m_outageFrom) {
        std::erase_if(alerts, [&](const AlertInstance &alert) {
            const Firing firing = firingOf(alert);
            if (alert.startsAt >= earliestStart && !m_forwardedBeforeTakeover.contains(firing))
                return false;
            if (alert.isFiring()) // the copy may still be catching up
                return m_resolvedBeforeTakeover.contains(firing);
            // The next sender may have an older copy, and would fire it again after its resolution.
            return isMissedSince(earliestStart - timers::maxCopyLag, alert);
        });
    }
    for (AlertInstance &alert : alerts) {
        if (!isMissedSince(earliestStart, alert))
            continue;
        alert.state = AlertState::Alerting;
        alert.since = alert.startsAt;
        alert.resolvedAt.reset();
    }
}

} // namespace mdash
