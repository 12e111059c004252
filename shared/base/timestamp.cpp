#include "base/timestamp.h"

#include <chrono>

namespace mdash {

std::string formatTimestamp(qint64 millis)
{
    using namespace std::chrono;
    if (millis == 0)
        return "0001-01-01T00:00:00Z";
    const sys_seconds time = floor<seconds>(sys_time<milliseconds>(milliseconds(millis)));
    const sys_days day = floor<days>(time);
    const year_month_day date(day);
    const hh_mm_ss clock(time - day);
    std::string text;
    text.reserve(24);
    const auto append = [&text](qint64 number, std::size_t width, char separator) { // snprintf() takes a tenth of a list of alerts
        const std::string digits = std::to_string(number);
        text.append(width - std::min(width, digits.size()), '0').append(digits).push_back(separator);
    };
    append(static_cast<int>(date.year()), 4, '-');
    append(static_cast<unsigned>(date.month()), 2, '-');
    append(static_cast<unsigned>(date.day()), 2, 'T');
    append(clock.hours().count(), 2, ':');
    append(clock.minutes().count(), 2, ':');
    append(clock.seconds().count(), 2, 'Z');
    return text;
}

} // namespace mdash
