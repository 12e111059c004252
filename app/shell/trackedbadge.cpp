#include "shell/trackedbadge.h"

namespace mdash::console {

void TrackedBadge::set(const Badge &badge, qint64 now)
{
    m_badge = badge;
    m_updatedAt = now;
    m_isPolled = std::exchange(m_expectedSince, 0) > 0 || m_isPolled;
    m_isStale = false;
}

void TrackedBadge::expect(qint64 now)
{
    if (m_expectedSince == 0)
        m_expectedSince = now;
}

Badge TrackedBadge::shown(qint64 now, bool isOutdated) const
{
    constexpr qint64 timeoutMs = 8'000;
    const bool hasNoResponse = m_isPolled && m_expectedSince > 0 && now - m_expectedSince > timeoutMs;
    const bool isRecentProblem = m_badge.state != State::None && m_badge.state != State::Ok && now - m_updatedAt < timeoutMs;
    const bool claimsSomething = m_isPolled || !m_badge.text.isEmpty() || m_badge.state != State::None;
    Badge badge = m_badge;
    if ((m_isStale || isOutdated || hasNoResponse) && claimsSomething && !isRecentProblem && m_badge.drafts == 0)
        badge.state = State::Unknown;
    if (badge.state != m_badge.state && m_badge.state != State::None) // without its icon, a count of problems reads as a total
        badge.text.clear();
    return badge;
}

} // namespace mdash::console
