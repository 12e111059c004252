#include "features/alerting/history/waittimeline.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace mdash {

WaitTimeline::WaitTimeline(TimePoint from, TimePoint to)
{
    if (from < to)
        m_gaps[from] = to;
}

void WaitTimeline::add(TimePoint from, TimePoint to, const QString &reason, const UserText &message)
{
    if (from >= to)
        return;
    for (auto next = m_gaps.lower_bound(to); next != m_gaps.begin() && std::prev(next)->second > from; next = m_gaps.lower_bound(to)) {
        const auto [start, end] = *std::prev(next);
        m_gaps.erase(start);
        m_waits.push_back({epochMillisOf(std::max(start, from)), epochMillisOf(std::min(end, to)), reason, message});
        if (start < from)
            m_gaps[start] = from;
        if (to < end)
            m_gaps[to] = end;
    }
}

std::vector<NotificationWait> WaitTimeline::finish()
{
    add(TimePoint::min(), TimePoint::max(), u"unexplained"_s, userText("waits.unexplained", u"Unexplained: no cause is recorded."_s));
    std::ranges::sort(m_waits, {}, &NotificationWait::from);
    std::vector<NotificationWait> joined;
    for (const NotificationWait &wait : m_waits) {
        if (!joined.empty() && joined.back().reason == wait.reason && joined.back().message == wait.message)
            joined.back().to = wait.to;
        else
            joined.push_back(wait);
    }
    return joined;
}

} // namespace mdash
