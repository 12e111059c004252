#pragma once

#include "base/gotime.h"

// Go's time layouts, which show how `Mon Jan 2 15:04:05 MST 2006` would be written.

namespace mdash::tmpl {

[[nodiscard]] std::string formatTime(const Time &time, std::string_view layout);
/// The time is in UTC unless @p text has an offset. Returns nullopt if the text does not match @p layout or is not a valid time.
[[nodiscard]] std::optional<Time> parseTime(std::string_view text, std::string_view layout);

/// January is 1.
[[nodiscard]] std::string_view monthName(int month);
/// Sunday is 0.
[[nodiscard]] std::string_view weekdayName(int weekday);

} // namespace mdash::tmpl
