#pragma once

#include "base/clock.h"

#include <algorithm>

namespace mdash {

/// Events per minute: the count of the current clock minute or of the previous one, whichever is higher.
class RatePerMinute
{
public:
    void add(TimePoint now)
    {
        const qint64 minute = minuteOf(now);
        if (minute != m_minute) {
            m_before = minute == m_minute + 1 ? m_count : 0;
            m_count = 0;
            m_minute = minute;
        }
        ++m_count;
    }

    [[nodiscard]] int at(TimePoint now) const
    {
        const qint64 minute = minuteOf(now);
        return minute == m_minute ? std::max(m_count, m_before) : minute == m_minute + 1 ? m_count : 0;
    }

private:
    static qint64 minuteOf(TimePoint time) { return std::chrono::floor<std::chrono::minutes>(time).time_since_epoch().count(); }

    qint64 m_minute = 0; // since 1970
    int m_count = 0, m_before = 0;
};

} // namespace mdash
