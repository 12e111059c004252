#pragma once

#include "features/alerting/templates/templatetime.h"

// Layouts of Go, which show how `Mon Jan 2 15:04:05 MST 2006` would be written.

namespace mdash::tmpl {

[[nodiscard]] std::string formatTime(const Time &time, std::string_view layout);
/// In UTC unless @p text has an offset. Nullopt if it does not fit @p layout or names no existing time.
[[nodiscard]] std::optional<Time> parseTime(std::string_view text, std::string_view layout);

/// January is 1.
[[nodiscard]] std::string_view monthName(int month);
/// Sunday is 0.
[[nodiscard]] std::string_view weekdayName(int weekday);

} // namespace mdash::tmpl
