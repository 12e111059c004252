#pragma once

#include "base/clock.h"

#include <QtGlobal>

namespace mdash {

/// Milliseconds since 1970 UTC, which is how the database and the HTTP API represent a time.
[[nodiscard]] constexpr qint64 epochMillisOf(TimePoint time)
{
    return time.time_since_epoch().count();
}

[[nodiscard]] constexpr TimePoint fromEpochMillis(qint64 millis)
{
    return TimePoint(Millis(millis));
}

} // namespace mdash
