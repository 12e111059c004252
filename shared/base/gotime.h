#pragma once

#include <QDateTime>

#include <optional>
#include <string>
#include <string_view>

namespace mdash::tmpl {

/// A point in time and the zone in which it is displayed.
struct Time
{
    static constexpr qint64 unset = -62'135'596'800'000; // the year 1

    qint64 millis = unset;
    int offset = 0; // seconds east of UTC
    std::string zone = "UTC"; // the abbreviation, such as CEST; may be empty
    std::string location = "UTC"; // such as Europe/Berlin; empty for a fixed offset

    /// The local time in its zone, represented as UTC.
    [[nodiscard]] QDateTime wallClock() const { return QDateTime::fromMSecsSinceEpoch(millis + qint64{offset} * 1'000, Qt::UTC); }
    /// Another point in time in the same location, clamped to a range of some thousand years.
    [[nodiscard]] Time at(qint64 instant) const;
    /// Like Go's AddDate: October 31 plus one month is December 1.
    [[nodiscard]] Time plusDate(qint64 years, qint64 months, qint64 days) const;
};

struct Duration
{
    qint64 nanos = 0;
};

/// `1h2m3.5s`, `250ms`.
[[nodiscard]] std::string durationText(Duration duration);
/// Nullopt if parseTimeZone() does not recognise @p zone.
[[nodiscard]] std::optional<Time> inZone(const Time &time, const std::string &zone);

} // namespace mdash::tmpl
