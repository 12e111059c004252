#pragma once

#include <QtGlobal>

#include <optional>
#include <string>
#include <string_view>

namespace mdash::tmpl {

/// An instant, and the zone in which it is shown.
struct Time
{
    static constexpr qint64 unset = -62'135'596'800'000; // the year 1

    qint64 millis = unset;
    int offset = 0; // seconds east of UTC
    std::string zone = "UTC";
};

struct Duration
{
    qint64 nanos = 0;
};

/// By a layout of Go, which shows how `Mon Jan 2 15:04:05 MST 2006` would be written.
[[nodiscard]] std::string formatTime(const Time &time, std::string_view layout);
/// `1h2m3.5s`, `250ms`.
[[nodiscard]] std::string durationText(Duration duration);
/// Nullopt if @p zone is neither a name such as Europe/Berlin nor Local.
[[nodiscard]] std::optional<Time> inZone(const Time &time, const std::string &zone);

} // namespace mdash::tmpl
