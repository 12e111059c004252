#pragma once

#include "base/usertext.h"

// The durations of rules and routes. Unlike time ranges, they have no unit for months, so `5M` is a typing mistake.
namespace mdash {

/// The names of a route's waits.
inline constexpr const char *routeWaitNames[] = {"group_wait", "group_interval", "repeat_interval"};

/// Why @p text is refused if it is a duration with the unit M. Otherwise empty.
[[nodiscard]] UserText problemWithMonths(const QString &text);

} // namespace mdash
