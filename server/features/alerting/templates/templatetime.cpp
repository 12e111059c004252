#include "features/alerting/templates/templatetime.h"

#include <QDateTime>
#include <QLocale>
#include <QTimeZone>

#include <algorithm>

namespace mdash::tmpl {

namespace {

/// Each stands before those that are its beginning.
constexpr std::string_view layoutWords[] = {"January", "Jan", "Monday", "Mon",    "MST",   "2006", "_2006",  "002",   "01", "02",
                                            "03",      "04",  "05",     "06",     "15",    "_2",   "1",      "2",     "3",  "4",
                                            "5",       "PM",  "pm",     "-07:00", "-0700", "-07",  "Z07:00", "Z0700", "Z07"};

std::string withDigits(qint64 number, std::size_t digits, char filler = '0')
{
    const std::string text = std::to_string(number);
    return std::string(digits - std::min(digits, text.size()), filler) + text;
}

/// `.25` of `.2500`, nothing of `.000`.
std::string shortFraction(std::string fraction)
{
    fraction.erase(fraction.find_last_not_of('0') + 1);
    return fraction.size() > 1 ? fraction : std::string();
}

std::string offsetText(int offset, std::string_view word)
{
    if (word.front() == 'Z' && offset == 0)
        return "Z";
    const int minutes = std::abs(offset) / 60;
    const std::string hours = (offset < 0 ? "-" : "+") + withDigits(minutes / 60, 2);
    return word.ends_with("00") ? hours + (word.ends_with(":00") ? ":" : "") + withDigits(minutes % 60, 2) : hours;
}

std::string layoutWordText(std::string_view word, const Time &time, QDate date, QTime clock)
{
    const auto length = word.size() > 3 ? QLocale::LongFormat : QLocale::ShortFormat;
    if (word.starts_with("Jan"))
        return QLocale::c().monthName(date.month(), length).toStdString();
    if (word.starts_with("Mon"))
        return QLocale::c().dayName(date.dayOfWeek(), length).toStdString();
    if (word == "MST")
        return time.zone;
    if (word == "PM" || word == "pm")
        return clock.hour() >= 12 ? std::string(word) : word == "PM" ? "AM" : "am";
    if (word.front() == '-' || word.front() == 'Z')
        return offsetText(time.offset, word);
    if (word.ends_with("2006"))
        return (word.front() == '_' ? "_" : "") + withDigits(date.year(), 4);
    if (word == "15" || word == "002")
        return withDigits(word == "15" ? clock.hour() : date.dayOfYear(), word.size());
    const int byLastDigit[] = {date.month(), date.day(), (clock.hour() + 11) % 12 + 1, clock.minute(), clock.second(), date.year() % 100};
    return withDigits(byLastDigit[word.back() - '1'], word.size(), word.front() == '_' ? ' ' : '0');
}

/// Of `.000` or `,999` at the beginning of @p layout; 0 if there is none.
std::size_t fractionLength(std::string_view layout)
{
    if (layout.size() < 2 || (layout[0] != '.' && layout[0] != ',') || (layout[1] != '0' && layout[1] != '9'))
        return 0;
    const std::size_t end = std::min(layout.find_first_not_of(layout[1], 1), layout.size());
    return end < layout.size() && layout[end] >= '0' && layout[end] <= '9' ? 0 : end;
}

} // namespace

std::string formatTime(const Time &time, std::string_view layout)
{
    const QDateTime local = QDateTime::fromMSecsSinceEpoch(time.millis + qint64{time.offset} * 1'000, Qt::UTC);
    const QDate date = local.date();
    const QTime clock = local.time();
    std::string text;
    while (!layout.empty()) {
        const auto *word = std::ranges::find_if(layoutWords, [&](std::string_view each) { return layout.starts_with(each); });
        std::size_t taken = fractionLength(layout);
        if (taken > 0) {
            std::string fraction = layout[0] + withDigits(clock.msec(), 3);
            fraction.resize(taken, '0');
            text += layout[1] == '9' ? shortFraction(fraction) : fraction;
        } else if (word != std::end(layoutWords)) {
            text += layoutWordText(*word, time, date, clock);
            taken = word->size();
        } else {
            text += layout[taken++];
        }
        layout.remove_prefix(taken);
    }
    return text;
}

std::string durationText(Duration duration)
{
    constexpr qint64 micro = 1'000, milli = 1'000'000, second = 1'000'000'000, minute = 60 * second, hour = 60 * minute;
    const auto inUnit = [](qint64 count, qint64 unit, std::size_t digits) {
        return std::to_string(count / unit) + shortFraction('.' + withDigits(count % unit, digits));
    };
    const qint64 nanos = std::abs(duration.nanos);
    std::string text = duration.nanos < 0 ? "-" : "";
    if (nanos > 0 && nanos < micro)
        return text + std::to_string(nanos) + "ns";
    if (nanos > 0 && nanos < second)
        return text + (nanos < milli ? inUnit(nanos, micro, 3) + "µs" : inUnit(nanos, milli, 6) + "ms");
    if (nanos >= hour)
        text += std::to_string(nanos / hour) + 'h';
    if (nanos >= minute)
        text += std::to_string(nanos / minute % 60) + 'm';
    return text + inUnit(nanos % minute, second, 9) + 's';
}

std::optional<Time> inZone(const Time &time, const std::string &zone)
{
    if (zone.empty() || zone == "UTC")
        return Time{time.millis};
    if (zone.find('.') != std::string::npos) // Qt looks for a file of that name
        return std::nullopt;
    const QTimeZone found = zone == "Local" ? QTimeZone::systemTimeZone() : QTimeZone(QByteArray::fromStdString(zone));
    if (!found.isValid())
        return std::nullopt;
    const QDateTime instant = QDateTime::fromMSecsSinceEpoch(time.millis, Qt::UTC);
    return Time{time.millis, found.offsetFromUtc(instant), found.abbreviation(instant).toStdString()};
}

} // namespace mdash::tmpl
