#pragma once

#include "base/clock.h"
#include "base/json.h"

#include <QTimeZone>

#include <vector>

namespace mdash {

/// One part of a mute timing or active time interval: times of day, weekdays, days of the month, months and years in a time zone. An
/// omitted field always matches. A plain value.
class TimeInterval
{
public:
    /// Reads `{"times":[{"start_time":"22:00","end_time":"24:00"}],"weekdays":["monday:friday"],"days_of_month":["1:5","-1"],
    /// "months":["may:august"],"years":["2026:2027"],"location":"Europe/Berlin"}`. Every field is optional. Fails with InvalidInput that
    /// names the field and the value.
    [[nodiscard]] static Result<TimeInterval> read(JsonValue json);
    /// Ignores unknown and mistyped fields, so that a stored interval keeps muting.
    [[nodiscard]] static Result<TimeInterval> readStored(JsonValue json);
    /// As Grafana returns it: months as numbers, weekdays in lower case, no empty fields.
    void write(JsonWriter &json) const;
    [[nodiscard]] bool contains(TimePoint timestamp) const;

private:
    struct Range
    {
        int first = 0, last = 0; // inclusive
    };
    using Ranges = std::vector<Range>;
    using ReadNumber = std::optional<int> (*)(std::string_view);
    static Result<Ranges> readTimes(JsonValue times);
    static Result<Ranges> readRanges(JsonValue json, const char *member, ReadNumber numberOf);
    static bool holds(const Ranges &ranges, int value);

    Ranges m_minutes; // of the day
    Ranges m_weekdays; // Sunday is 0; a range may wrap around the end of the week
    Ranges m_days; // of the month, from 1; negative values count from the end
    Ranges m_months, m_years;
    std::string m_location; // as written; empty if absent
    QTimeZone m_zone = QTimeZone::utc();
};

/// Fails with InvalidInput that names the position and field of the first invalid interval in the JSON list @p intervals.
[[nodiscard]] Result<void> checkTimeIntervals(const std::string &intervals);
/// The JSON list @p intervals as the API returns it. An invalid interval stays as it is.
[[nodiscard]] std::string normalizedTimeIntervals(const std::string &intervals);

} // namespace mdash
