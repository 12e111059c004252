#pragma once

#include "base/dateformats.h"

#include <QString>
#include <QTimeZone>

#include <vector>

namespace mdash::drawing {

/// A labelled position on an axis.
struct Tick
{
    double at = 0;
    QString text;
    friend bool operator==(const Tick &, const Tick &) = default;
};

/// Returns about @p count round numbers. The first is at or below @p low, and the last is at or above @p high.
[[nodiscard]] std::vector<double> roundNumbers(double low, double high, int count);

/// Returns at most @p count round local times within [@p from, @p to] (epoch ms). Labels are times such as 11:45, or dates for long ranges.
[[nodiscard]] std::vector<Tick> timeTicks(qint64 from, qint64 to, int count, const QTimeZone &zone = QTimeZone::systemTimeZone(),
                                          const DateFormats &formats = {});

} // namespace mdash::drawing
