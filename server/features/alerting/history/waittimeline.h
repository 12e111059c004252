#pragma once

#include "api/alerting/alertnotifications.h"
#include "base/epochtime.h"

namespace mdash {

/// Divides a period among causes that may overlap. Each instant goes to the cause that was added first.
class WaitTimeline
{
public:
    WaitTimeline(TimePoint from, TimePoint to);

    void add(TimePoint from, TimePoint to, const QString &reason, const UserText &message);
    /// The end of each period that has no cause yet, by its start.
    [[nodiscard]] std::map<TimePoint, TimePoint> gaps() const { return m_gaps; }
    /// Covers the whole period in order. Equal neighbours are joined, and the gaps are "unexplained".
    [[nodiscard]] std::vector<NotificationWait> finish();

private:
    std::map<TimePoint, TimePoint> m_gaps;
    std::vector<NotificationWait> m_waits;
};

} // namespace mdash
