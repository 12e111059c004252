#include "features/alerting/routing/timeinterval.h"

#include "base/asciitext.h"
#include "base/utf8.h"

#include <QDateTime>

#include <array>
#include <charconv>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::array<std::string_view, 7> weekdays{"sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"};
constexpr std::array<std::string_view, 12> months{"january", "february", "march",     "april",   "may",      "june",
                                                  "july",    "august",   "september", "october", "november", "december"};

std::optional<int> numberIn(std::string_view text, int least, int most)
{
    int number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    return read.ec == std::errc() && read.ptr == text.data() + text.size() && number >= least && number <= most ? std::optional(number)
                                                                                                                : std::nullopt;
}

template<std::size_t size>
std::optional<int> placeOf(std::string_view name, const std::array<std::string_view, size> &names)
{
    const auto found = std::ranges::find(names, lowered(name));
    return found == names.end() ? std::nullopt : std::optional(static_cast<int>(found - names.begin()));
}

std::optional<int> weekdayOf(std::string_view text)
{
    return placeOf(text, weekdays);
}

std::optional<int> monthOf(std::string_view text)
{
    const auto place = placeOf(text, months);
    return place ? std::optional(*place + 1) : numberIn(text, 1, 12);
}

std::optional<int> dayOfMonth(std::string_view text)
{
    const auto day = numberIn(text, -31, 31);
    return day == 0 ? std::nullopt : day;
}

std::optional<int> yearOf(std::string_view text)
{
    return numberIn(text, 1, 9999);
}

/// "HH:MM", up to "24:00".
std::optional<int> minuteOf(std::string_view text)
{
    if (text.size() != 5 || text[2] != ':')
        return std::nullopt;
    const auto hour = numberIn(text.substr(0, 2), 0, 24);
    const auto minute = numberIn(text.substr(3), 0, 59);
    return hour && minute && *hour * 60 + *minute <= 24 * 60 ? std::optional(*hour * 60 + *minute) : std::nullopt;
}

Error unexpected(const char *member, const std::string &value, const QString &expected)
{
    return {ErrorCode::InvalidInput, u"%1: expected %2, not %3"_s.arg(QLatin1StringView(member), expected, fromUtf8(value)), {}, {}};
}

} // namespace

Result<TimeInterval> TimeInterval::read(JsonValue json)
{
    auto interval = readStored(json);
    if (interval && std::ranges::any_of(interval->m_weekdays, [](const Range &each) { return each.first > each.last; }))
        return tl::unexpected(unexpected("weekdays", json["weekdays"].json(), u"\"sunday\" by itself, since weeks begin with it"_s));
    return interval;
}

Result<TimeInterval> TimeInterval::readStored(JsonValue json)
{
    TimeInterval interval;
    const auto take = [](Result<Ranges> ranges, Ranges &into) -> Result<void> {
        if (!ranges)
            return tl::unexpected(ranges.error());
        into = *std::move(ranges);
        return {};
    };
    const auto done = take(readTimes(json["times"]), interval.m_minutes)
                          .and_then([&] { return take(readRanges(json["weekdays"], "weekdays", &weekdayOf), interval.m_weekdays); })
                          .and_then([&] { return take(readRanges(json["days_of_month"], "days_of_month", &dayOfMonth), interval.m_days); })
                          .and_then([&] { return take(readRanges(json["months"], "months", &monthOf), interval.m_months); })
                          .and_then([&] { return take(readRanges(json["years"], "years", &yearOf), interval.m_years); });
    if (!done)
        return tl::unexpected(done.error());
    if (const std::string_view location = json["location"].string(); !location.empty() && location != "UTC") {
        const QByteArray id(location.data(), static_cast<qsizetype>(location.size()));
        if (!QTimeZone::isTimeZoneIdAvailable(id))
            return tl::unexpected(unexpected("location", json["location"].json(), u"a time zone such as \"Europe/Berlin\""_s));
        interval.m_zone = QTimeZone(id);
    }
    return interval;
}

Result<TimeInterval::Ranges> TimeInterval::readTimes(JsonValue times)
{
    Ranges ranges;
    for (const JsonValue &each : times.elements()) {
        const auto start = minuteOf(each["start_time"].string());
        const auto end = minuteOf(each["end_time"].string());
        if (!start || !end || *start >= *end)
            return tl::unexpected(unexpected("times", each.json(), u"start_time before end_time, both as \"HH:MM\""_s));
        ranges.push_back({*start, *end - 1});
    }
    return ranges;
}

Result<TimeInterval::Ranges> TimeInterval::readRanges(JsonValue json, const char *member, ReadNumber numberOf)
{
    Ranges ranges;
    for (const JsonValue &each : json.elements()) {
        const std::string written = each.isNumber() ? each.json() : std::string(each.string()); // YAML has years and days as numbers
        const std::string_view text = written;
        const std::size_t colon = text.find(':');
        const auto first = numberOf(trimmed(text.substr(0, colon)));
        const auto last = colon == std::string_view::npos ? first : numberOf(trimmed(text.substr(colon + 1)));
        const bool isBackwards = first && last && *first > *last && (*first > 0) == (*last > 0);
        if (!first || !last || isBackwards)
            return tl::unexpected(unexpected(member, each.json(), u"one value or \"first:last\""_s));
        ranges.push_back({*first, *last});
    }
    return ranges;
}

bool TimeInterval::holds(const Ranges &ranges, int value)
{
    return ranges.empty() ||
           std::ranges::any_of(ranges, [value](const Range &range) { return value >= range.first && value <= range.last; });
}

bool TimeInterval::contains(TimePoint instant) const
{
    const QDateTime local = QDateTime::fromMSecsSinceEpoch(instant.time_since_epoch().count(), m_zone);
    const QDate date = local.date();
    Ranges days = m_days;
    for (Range &range : days) { // from the end of the month, which has its own length
        range.first += range.first < 0 ? date.daysInMonth() + 1 : 0;
        range.last += range.last < 0 ? date.daysInMonth() + 1 : 0;
    }
    return holds(m_minutes, local.time().hour() * 60 + local.time().minute()) && holds(m_weekdays, date.dayOfWeek() % 7) &&
           holds(days, date.day()) && holds(m_months, date.month()) && holds(m_years, date.year());
}

} // namespace mdash
