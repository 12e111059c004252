#include "base/gotime.h"

#include "base/timezone.h"

#include <algorithm>

namespace mdash::tmpl {

Time Time::at(qint64 instant) const
{
    const Time moved{std::clamp(instant, unset, -4 * unset), offset, zone, location};
    return location.empty() ? moved : inZone(moved, location).value_or(moved);
}

Time Time::plusDate(qint64 years, qint64 months, qint64 days) const
{
    const auto bounded = [](qint64 count, qint64 limit) { return std::clamp(count, -limit, limit); };
    QDateTime wall = wallClock();
    const QDate first = wall.date().addDays(1 - wall.date().day());
    const auto allMonths = static_cast<int>(12 * bounded(years, 10'000) + bounded(months, 120'000));
    wall.setDate(first.addMonths(allMonths).addDays(wall.date().day() - 1 + bounded(days, 4'000'000)));
    const qint64 shown = wall.toMSecsSinceEpoch();
    // At a clock change, Go uses the offset that applies at the first estimate.
    const Time estimate = at(shown - qint64{at(shown).offset} * 1'000);
    return at(shown - qint64{estimate.offset} * 1'000);
}

std::string durationText(Duration duration)
{
    constexpr qint64 micro = 1'000, milli = 1'000'000, second = 1'000'000'000, minute = 60 * second, hour = 60 * minute;
    const auto inUnit = [](qint64 count, qint64 unit) {
        const std::string fraction = '.' + std::to_string(unit + count % unit).substr(1);
        return std::to_string(count / unit) + (count % unit == 0 ? "" : fraction.substr(0, fraction.find_last_not_of('0') + 1));
    };
    const qint64 nanos = std::abs(duration.nanos);
    std::string text = duration.nanos < 0 ? "-" : "";
    if (nanos > 0 && nanos < micro)
        return text + std::to_string(nanos) + "ns";
    if (nanos > 0 && nanos < second)
        return text + (nanos < milli ? inUnit(nanos, micro) + "µs" : inUnit(nanos, milli) + "ms");
    if (nanos >= hour)
        text += std::to_string(nanos / hour) + 'h';
    if (nanos >= minute)
        text += std::to_string(nanos / minute % 60) + 'm';
    return text + inUnit(nanos % minute, second) + 's';
}

std::optional<Time> inZone(const Time &time, const std::string &zone)
{
    if (zone.empty() || zone == "UTC")
        return Time{time.millis};
    const auto found = parseTimeZone(zone);
    if (!found)
        return std::nullopt;
    const QDateTime instant = QDateTime::fromMSecsSinceEpoch(time.millis, Qt::UTC);
    return Time{time.millis, found->offsetFromUtc(instant), found->abbreviation(instant).toStdString(), zone};
}

} // namespace mdash::tmpl
