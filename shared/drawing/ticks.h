#pragma once

#include <QString>
#include <QTimeZone>

#include <vector>

namespace mdash::drawing {

/// A place on an axis that carries a text.
struct Tick
{
    double at = 0;
    QString text;
    friend bool operator==(const Tick &, const Tick &) = default;
};

/// Round numbers from @p low to @p high, about @p count of them, the first at or below @p low and the last at or above @p high.
[[nodiscard]] std::vector<double> roundNumbers(double low, double high, int count);

/// Round local times within [@p from, @p to] (epoch ms), at most @p count: 11:45, or a date where days go by.
[[nodiscard]] std::vector<Tick> timeTicks(qint64 from, qint64 to, int count, const QTimeZone &zone = QTimeZone::systemTimeZone());

} // namespace mdash::drawing
