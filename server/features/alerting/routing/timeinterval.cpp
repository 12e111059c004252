#include "features/alerting/routing/timeinterval.h"

#include "api/codec/bodyreader.h"
#include "api/codec/jsonmembers.h"
#include "base/asciitext.h"
#include "base/commontexts.h"
#include "base/timezone.h"
#include "base/try.h"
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

std::optional<int> numberIn(std::string_view text, int minimum, int limit)
{
    int number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    return read.ec == std::errc() && read.ptr == text.data() + text.size() && number >= minimum && number <= limit ? std::optional(number)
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

Error unexpected(const char *member, const std::string &value, const UserText &expected)
{
    return {ErrorCode::InvalidInput,
            withLabel(QLatin1StringView(member), userText("validation.expectedNot", u"expected %1, got %2"_s, expected, value)),
            {},
            {}};
}

/// Ignoring an unknown field would make the interval always match.
Result<void> checkIntervalFields(JsonValue json)
{
    constexpr std::array<std::string_view, 5> lists{"times", "weekdays", "days_of_month", "months", "years"};
    if (!json.isObject())
        return fail(ErrorCode::InvalidInput, userText("validation.notObject", u"expected an object, got %1"_s, shownValue({}, json)));
    BodyReader body(json);
    for (const JsonMember &each : json.members()) {
        if (each.key == "location")
            static_cast<void>(body.text(each.key));
        else if (std::ranges::find(lists, each.key) != lists.end())
            static_cast<void>(body.elements(each.key));
        else if (!each.value.isNull())
            body.note(each.key.substr(0, 60),
                      userText("routing.unknownTimeIntervalField",
                               u"unknown field, expected times, weekdays, days_of_month, months, years or location"_s));
    }
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, body.problem());
    return {};
}

std::string timeOfDayText(int minute)
{
    return QString::asprintf("%02d:%02d", minute / 60, minute % 60).toStdString();
}

} // namespace

Result<TimeInterval> TimeInterval::read(JsonValue json)
{
    auto interval = checkIntervalFields(json).and_then([&] { return readStored(json); });
    if (interval && std::ranges::any_of(interval->m_days, [](const Range &each) { return each.first < 0 && each.last > 0; }))
        return tl::unexpected(unexpected("days_of_month", json["days_of_month"].json(),
                                         userText("expected.negativeLastDay", u"a negative last day after a negative first day"_s)));
    return interval;
}

Result<TimeInterval> TimeInterval::readStored(JsonValue json)
{
    TimeInterval interval;
    interval.m_minutes = TRY(readTimes(json["times"]));
    interval.m_weekdays = TRY(readRanges(json["weekdays"], "weekdays", &weekdayOf));
    interval.m_days = TRY(readRanges(json["days_of_month"], "days_of_month", &dayOfMonth));
    interval.m_months = TRY(readRanges(json["months"], "months", &monthOf));
    interval.m_years = TRY(readRanges(json["years"], "years", &yearOf));
    interval.m_location = json["location"].string();
    if (!interval.m_location.empty()) {
        auto zone = parseTimeZone(interval.m_location);
        if (!zone)
            return fail(ErrorCode::InvalidInput, u"location: "_s + zone.error().detail);
        interval.m_zone = *std::move(zone);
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
            return tl::unexpected(
                unexpected("times", each.json(), userText("expected.timeOfDayRange", u"start_time before end_time, both as \"HH:MM\""_s)));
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
        if (isBackwards && numberOf != &weekdayOf)
            return tl::unexpected(
                unexpected(member, each.json(), userText("expected.ascendingRange", u"a range that does not end before it starts"_s)));
        if (!first || !last)
            return tl::unexpected(unexpected(member, each.json(), userText("expected.valueOrRange", u"one value or \"first:last\""_s)));
        ranges.push_back({*first, *last});
    }
    return ranges;
}

bool TimeInterval::holds(const Ranges &ranges, int value)
{
    return ranges.empty() ||
           std::ranges::any_of(ranges, [value](const Range &range) { return value >= range.first && value <= range.last; });
}

bool TimeInterval::contains(TimePoint timestamp) const
{
    const QDateTime local = QDateTime::fromMSecsSinceEpoch(timestamp.time_since_epoch().count(), m_zone);
    const QDate date = local.date();
    Ranges days = m_days;
    for (Range &range : days) { // negative days count from the end of the month, whose length varies
        range.first += range.first < 0 ? date.daysInMonth() + 1 : 0;
        range.last += range.last < 0 ? date.daysInMonth() + 1 : 0;
    }
    const int weekday = date.dayOfWeek() % 7;
    const bool isInWrappingRange = std::ranges::any_of(m_weekdays, [weekday](const Range &range) {
        return range.first > range.last && (weekday >= range.first || weekday <= range.last);
    });
    return holds(m_minutes, local.time().hour() * 60 + local.time().minute()) && (isInWrappingRange || holds(m_weekdays, weekday)) &&
           holds(days, date.day()) && holds(m_months, date.month()) && holds(m_years, date.year());
}

void TimeInterval::write(JsonWriter &json) const
{
    const auto writeRanges = [&](std::string_view name, const Ranges &ranges, const auto &textOf) {
        writeSome(json, name, ranges, [&](JsonWriter &writer, const Range &range) {
            writer.value(range.first == range.last ? textOf(range.first) : textOf(range.first) + ':' + textOf(range.last));
        });
    };
    const auto asDigits = [](int number) { return std::to_string(number); };
    writeSome(json.beginObject(), "times", m_minutes, [](JsonWriter &writer, const Range &range) {
        writer.beginObject().member("start_time", timeOfDayText(range.first)).member("end_time", timeOfDayText(range.last + 1)).endObject();
    });
    writeRanges("weekdays", m_weekdays, [](int day) { return std::string(weekdays.at(static_cast<std::size_t>(day))); });
    writeRanges("days_of_month", m_days, asDigits);
    writeRanges("months", m_months, asDigits);
    writeRanges("years", m_years, asDigits);
    writeText(json, "location", m_location);
    json.endObject();
}

Result<void> checkTimeIntervals(const std::string &intervals)
{
    const auto document = TRY(JsonDocument::parse(intervals));
    const auto all = document.root().elements();
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (const auto interval = TimeInterval::read(all[i]); !interval)
            return fail(ErrorCode::InvalidInput,
                        userText("routing.invalidTimeInterval", u"invalid object specification: time_intervals[%1]: %2"_s, i,
                                 interval.error().detail));
    }
    return {};
}

std::string normalizedTimeIntervals(const std::string &intervals)
{
    const auto document = JsonDocument::parse(intervals);
    if (!document)
        return intervals;
    std::string text;
    JsonWriter json(text);
    json.beginArray();
    for (const JsonValue &each : document->root().elements()) {
        if (const auto interval = TimeInterval::read(each))
            interval->write(json);
        else
            json.raw(each.json());
    }
    json.endArray();
    return text;
}

} // namespace mdash
