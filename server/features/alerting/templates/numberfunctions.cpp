#include "features/alerting/templates/templatefunctions.h"

#include "base/duration.h"
#include "base/gotimelayout.h"
#include "base/utf8.h"
#include "features/alerting/templates/scalarformat.h"

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

std::string fourDigits(double number)
{
    return numberText(number, 'g', 4);
}

std::string withPrefix(double number, double step, std::string_view ending)
{
    constexpr std::string_view larger = "kMGTPEZY";
    std::size_t steps = 0;
    for (; steps < larger.size() && std::abs(number) >= step; ++steps)
        number /= step;
    return steps == 0 ? fourDigits(number) : fourDigits(number) + larger[steps - 1] + std::string(ending);
}

std::string inDecimalUnits(double number)
{
    constexpr std::string_view smaller = "munpfazy";
    std::size_t steps = 0;
    for (; steps < smaller.size() && number != 0 && std::abs(number) < 1; ++steps)
        number *= 1'000;
    return steps == 0 ? withPrefix(number, 1'000, "") : fourDigits(number) + smaller[steps - 1];
}

std::string inBinaryUnits(double number)
{
    return withPrefix(number, 1'024, "i");
}

std::string inPercent(double share)
{
    return fourDigits(share * 100) + '%';
}

std::string inTimeUnits(double seconds)
{
    if (std::abs(seconds) < 60)
        return inDecimalUnits(seconds) + 's';
    const qint64 whole = integerOf(std::abs(seconds));
    std::string text = seconds < 0 ? "-" : "";
    if (whole >= 86'400)
        text += std::to_string(whole / 86'400) + "d ";
    if (whole >= 3'600)
        text += std::to_string(whole / 3'600 % 24) + "h ";
    return text + std::to_string(whole / 60 % 60) + "m " + std::to_string(whole % 60) + 's';
}

/// Uses the same arithmetic and range as Prometheus.
Value timeAt(double seconds)
{
    constexpr double limit = 0x1p63;
    if (!(std::abs(seconds * 1e9) < limit))
        throw Failure{userText("templates.invalidUnixTime", u"expected Unix time in seconds, before the year 2262, got %1"_s,
                               numberText(seconds, 'g', -1))};
    return {Time{static_cast<qint64>(seconds * 1e9) / 1'000'000}};
}

std::string asInstant(double seconds)
{
    return printed(timeAt(seconds), {});
}

/// A value that is not a number is returned unchanged. As in Prometheus, infinity and NaN have a unit only as a percentage.
template<std::string (*write)(double)>
Value humanized(const Call &call)
{
    const auto number = call.at(0).numberInText();
    if (!number)
        return {call.text(0)};
    if (!std::isfinite(*number) && write != inPercent)
        return {fourDigits(*number)};
    return {write(call.at(0).as<Duration>() ? *number / 1e9 : *number)};
}

double secondsIn(const Call &call)
{
    const std::string text = call.text(0);
    const bool isNegative = text.starts_with('-');
    const auto duration = parseDuration(std::string_view(text).substr(isNegative ? 1 : 0));
    if (!duration)
        call.reject(userText("expected.duration1h30m", u"a duration such as 1h30m"_s), u'"' + fromUtf8(text) + u'"');
    return static_cast<double>(duration->count()) / (isNegative ? -1e3 : 1e3);
}

qint64 nowMillis()
{
    return SystemClock().now().time_since_epoch().count();
}

Value present(const Call &call)
{
    return call.name == "now" && call.run.options().isOfRule ? Value{static_cast<double>(nowMillis()) / 1e3} : Value{Time{nowMillis()}};
}

Value timeSince(const Call &call)
{
    return {durationOfMillis(nowMillis() - call.time(0).millis)};
}

/// toDate returns the zero time where mustToDate fails.
Value parsedDate(const Call &call)
{
    const auto time = parseTime(call.text(1), call.text(0));
    if (!time && call.name == "mustToDate")
        call.reject(userText("expected.timeLike", u"a time such as \"%1\""_s, call.text(0)), u'"' + fromUtf8(call.text(1)) + u'"');
    return {time.value_or(Time())};
}

constexpr Function numberTable[] = {
    {"humanize", 1, 1, humanized<inDecimalUnits>},
    {"humanize1024", 1, 1, humanized<inBinaryUnits>},
    {"humanizePercentage", 1, 1, humanized<inPercent>},
    {"humanizeDuration", 1, 1, humanized<inTimeUnits>},
    {"humanizeTimestamp", 1, 1, humanized<asInstant>},
    {"toTime", 1, 1, [](const Call &call) { return timeAt(call.number(0)); }},
    {"toDuration", 1, 1, [](const Call &call) { return Value{Duration{integerOf(call.number(0) * 1e9)}}; }},
    {"parseDuration", 1, 1, [](const Call &call) { return Value{secondsIn(call)}; }},
    {"parseDurationTime", 1, 1, [](const Call &call) { return Value{Duration{integerOf(secondsIn(call) * 1e9)}}; }},
    {"addDuration", 2, 2, [](const Call &call) { return Value{call.time(1).millis + qRound64(secondsIn(call) * 1e3)}; }},
    {"now", 0, 0, present},
    {"time.Now", 0, 0, present},
    {"since", 1, 1, timeSince},
    {"date", 2, 2, [](const Call &call) { return call.formatted(call.time(1)); }},
    {"tz", 2, 2, [](const Call &call) { return Value{call.inZone(0, call.time(1))}; }},
    {"toDate", 2, 2, parsedDate},
    {"mustToDate", 2, 2, parsedDate},
};

} // namespace

std::span<const Function> numberFunctions()
{
    return numberTable;
}

} // namespace mdash::tmpl
