#pragma once

#include "base/timerange.h"

namespace mdash {

/// Which ends of a time range follow the clock. Only those may be rounded, so that viewers who come together send the same query.
struct MovingEnds
{
    bool from = false, to = false;
};

/// True for `now`, `now-6h` and `6h`. False for a date, and for a calendar time such as `now/d`, which stays until its period ends.
[[nodiscard]] bool followsClock(std::string_view time);

/// Rounds the moving ends of @p range down to a multiple of @p grain, counted in a zone with @p utcOffset. If both move, the range keeps
/// its length. An end is never rounded to the start or before it.
[[nodiscard]] TimeRange sharedRange(const TimeRange &range, MovingEnds moving, Millis grain, Millis utcOffset = Millis(0));

} // namespace mdash
