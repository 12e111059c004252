#include "drawing/ticks.h"

#include "base/timeformat.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <array>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::drawing {
namespace {

constexpr qint64 second = 1'000, minute = 60 * second, hour = 60 * minute, day = 24 * hour;
constexpr std::array steps{second,      5 * second,  15 * second, 30 * second, minute,   2 * minute, 5 * minute, 10 * minute,
                           15 * minute, 20 * minute, 30 * minute, hour,        2 * hour, 3 * hour,   6 * hour,   12 * hour,
                           day,         2 * day,     7 * day,     14 * day,    30 * day, 91 * day,   365 * day};

/// Grafana's choice among the formats.
const std::string &configuredTickPattern(const DateFormats &formats, qint64 step, qint64 length)
{
    if (step <= minute)
        return formats.second;
    if (length <= day)
        return formats.minute;
    if (step <= day)
        return formats.hour;
    return length < 365 * day ? formats.day : step < 365 * day ? formats.month : formats.year;
}

} // namespace

std::vector<double> roundNumbers(double low, double high, int count)
{
    // the range is too narrow for the precision of a double
    if (!std::isfinite(high - low) || high - low <= std::max(std::abs(high) * 1e-12, 1e-300))
        return {low, high > low ? high : low + 1};
    const double rough = (high - low) / std::max(1, count);
    const double power = std::pow(10, std::floor(std::log10(rough)));
    const double digit = rough / power;
    const double step = power * (digit <= 1 ? 1 : digit <= 2 ? 2 : digit <= 2.5 ? 2.5 : digit <= 5 ? 5 : 10);
    std::vector<double> numbers;
    const double first = std::floor(low / step + 1e-9), last = std::ceil(high / step - 1e-9);
    for (double i = first; i <= last; ++i)
        numbers.push_back(i * step);
    return numbers;
}

std::vector<Tick> timeTicks(qint64 from, qint64 to, int count, const QTimeZone &zone, const DateFormats &formats)
{
    const auto fitting = std::find_if(steps.begin(), steps.end(), [&](qint64 step) { return (to - from) / step <= count; });
    const qint64 step = fitting == steps.end() ? steps.back() * ((to - from) / steps.back() / count + 1) : *fitting;
    const qint64 offset = QDateTime::fromMSecsSinceEpoch(from, zone).offsetFromUtc() * second; // aligns days with midnight in the zone
    const QString pattern = step > 30 * day   ? u"MMM yyyy"_s
                            : step >= day     ? u"d MMM"_s
                            : to - from > day ? u"ddd HH:mm"_s
                            : step >= minute  ? u"HH:mm"_s
                                              : u"HH:mm:ss"_s;
    const qint64 intoDay = step >= day ? hour : 0; // clocks may have gone back since `from`
    std::vector<Tick> ticks;
    for (qint64 at = ((from + offset + step - 1) / step) * step - offset; at <= to; at += step)
        ticks.push_back({static_cast<double>(at), QLocale().toString(QDateTime::fromMSecsSinceEpoch(at + intoDay, zone), pattern)});
    if (const std::string &configured = configuredTickPattern(formats, step, to - from); !configured.empty()) {
        for (Tick &tick : ticks) {
            const QDateTime local = QDateTime::fromMSecsSinceEpoch(static_cast<qint64>(tick.at) + intoDay, zone);
            const Millis time((step >= day ? local.date().startOfDay(zone) : local).toMSecsSinceEpoch());
            tick.text = QString::fromStdString(formatTimePattern(TimePoint(time), zone, configured));
        }
    }
    return ticks;
}

} // namespace mdash::drawing
