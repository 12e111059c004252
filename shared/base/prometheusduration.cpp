#include "base/prometheusduration.h"

#include "base/duration.h"

namespace mdash {

std::string formatPrometheusDuration(Millis duration)
{
    constexpr Millis day = std::chrono::hours(24);
    if (duration < day)
        return formatDuration(duration);
    const auto days = duration / day;
    if (duration % day != Millis(0))
        return std::to_string(days) + 'd' + formatDuration(duration % day);
    if (days % 365 == 0)
        return std::to_string(days / 365) + 'y';
    return days % 7 == 0 ? std::to_string(days / 7) + 'w' : std::to_string(days) + 'd';
}

} // namespace mdash
