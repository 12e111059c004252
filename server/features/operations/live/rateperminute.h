#pragma once

#include "base/clock.h"

#include <algorithm>

namespace mdash {

/// How often something happens a minute: in this minute of the clock or in the one before, whichever is more.
class MinuteCount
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
