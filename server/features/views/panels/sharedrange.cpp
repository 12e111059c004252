#include "features/views/panels/sharedrange.h"

#include "base/duration.h"
#include "base/utf8.h"

#include <algorithm>

namespace mdash {

bool followsClock(std::string_view time)
{
    time = trimmed(time);
    if (time.starts_with("now"))
        return time.find('/') == std::string_view::npos;
    const bool isEpochMillis = time.find_first_not_of("-0123456789") == std::string_view::npos;
    return !isEpochMillis && parseDuration(time).has_value();
}

TimeRange sharedRange(const TimeRange &range, MovingEnds moving, Millis grain, Millis utcOffset)
{
    const auto down = [&](TimePoint time) { return time - (time + utcOffset).time_since_epoch() % std::max(grain, Millis(1)); };
    const TimePoint to = down(range.to);
    if (moving.from && moving.to)
        return {to - range.length(), to};
    return {moving.from ? down(range.from) : range.from, moving.to && to > range.from ? to : range.to};
}

} // namespace mdash
