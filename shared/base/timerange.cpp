#include "base/timerange.h"

#include "base/commontexts.h"
#include "base/duration.h"
#include "base/utf8.h"

#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>

#include <charconv>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString quoted(std::string_view text)
{
    return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
}

tl::unexpected<Error> notATime(std::string_view text)
{
    return fail(ErrorCode::InvalidInput, userText("timeRange.invalidTime", u"Expected a time such as now-6h, got \"%1\""_s, quoted(text)));
}

TimePoint toTimePoint(const QDateTime &when)
{
    return TimePoint(Millis(when.toMSecsSinceEpoch()));
}

/// A time that a clock change skips moves forward; of one that it repeats, the first counts. Qt 6.4 defines neither.
QDateTime atWallTime(QDate date, QTime time, const QTimeZone &zone)
{
    const QDateTime wall(date, time, Qt::UTC);
    if (!wall.isValid())
        return {};
    const int before = zone.offsetFromUtc(wall.addDays(-1)), after = zone.offsetFromUtc(wall.addSecs(-before));
    const bool isAfterChange = after != before && zone.offsetFromUtc(wall.addSecs(-after)) == after;
    return wall.addSecs(isAfterChange ? -after : -before).toTimeZone(zone);
}

QDateTime shifted(const QDateTime &when, qint64 amount, char unit)
{
    const auto on = [&when](QDate date) { return atWallTime(date, when.time(), when.timeZone()); };
    switch (unit) {
    case 'y': return on(when.date().addYears(static_cast<int>(amount)));
    case 'Q': return on(when.date().addMonths(static_cast<int>(amount * 3)));
    case 'M': return on(when.date().addMonths(static_cast<int>(amount)));
    case 'w': return on(when.date().addDays(amount * 7));
    case 'd': return on(when.date().addDays(amount));
    case 'h': return when.addSecs(amount * 3600);
    case 'm': return when.addSecs(amount * 60);
    case 's': return when.addSecs(amount);
    default: return {};
    }
}

QDateTime startOf(const QDateTime &when, char unit, Qt::DayOfWeek weekStart)
{
    const QDate date = when.date();
    const QTime time = when.time();
    const auto at = [&](const QDate &day) { return day.startOfDay(when.timeZone()); };
    switch (unit) {
    case 'y': return at(QDate(date.year(), 1, 1));
    case 'Q': return at(QDate(date.year(), (date.month() - 1) / 3 * 3 + 1, 1));
    case 'M': return at(QDate(date.year(), date.month(), 1));
    case 'w': return at(date.addDays(-((date.dayOfWeek() - weekStart + 7) % 7)));
    case 'd': return at(date);
    case 'h': return when.addMSecs(-(time.msecsSinceStartOfDay() % 3'600'000));
    case 'm': return when.addMSecs(-(time.msecsSinceStartOfDay() % 60'000));
    case 's': return when.addMSecs(-time.msec());
    default: return {};
    }
}

QDateTime roundedTo(const QDateTime &when, QStringView unit, RoundTo round, const Calendar &calendar)
{
    const char letter = unit.back().toLatin1();
    const int months = unit.startsWith(u'f') ? calendar.fiscalStart : 0;
    const auto start = [&](const QDateTime &within) {
        return months == 0 ? startOf(within, letter, calendar.weekStart)
                           : startOf(within.addMonths(-months), letter, calendar.weekStart).addMonths(months);
    };
    return round == RoundTo::Start ? start(when) : start(shifted(start(when), 1, letter)).addMSecs(-1);
}

/// Invalid if @p text is no date math.
QDateTime applyMath(std::string_view text, QDateTime when, RoundTo round, const Calendar &calendar)
{
    static const QRegularExpression term(u"\\G(?:([+-])(\\d{0,10})(ms|fQ|fy|[smhdwMQy])|/1?(fQ|fy|[smhdwMQy]))"_s);
    constexpr qint64 mostOfCalendar = 1'000'000;
    const QString math = fromUtf8(text).remove(u' ');
    for (qsizetype at = 0; at < math.size() && when.isValid();) {
        const auto match = term.match(math, at);
        if (!match.hasMatch())
            return {};
        at = match.capturedEnd();
        const QStringView unit = match.capturedView(3);
        const qint64 amount =
            (match.capturedView(1) == u"-" ? -1 : 1) * (match.capturedLength(2) > 0 ? match.capturedView(2).toLongLong() : 1);
        if (unit.isEmpty())
            when = roundedTo(when, match.capturedView(4), round, calendar);
        else if (unit == u"ms")
            when = when.addMSecs(amount);
        else if (unit == u"s" || std::abs(amount) <= mostOfCalendar)
            when = shifted(when, amount, unit.back().toLatin1());
        else
            return {};
    }
    return when;
}

/// The days that a date in another spelling than ISO's may mean, each as ISO with the time of @p text after it.
QStringList readingsOf(const QString &text)
{
    static const QRegularExpression parts(u"^(\\w+[./ -]+\\w+[./, -]+\\d+)(?:[T, ]+(\\d\\d?)(:.*))?$"_s);
    const auto match = parts.match(text);
    if (!match.hasMatch())
        return {};
    const QString time = match.hasCaptured(2) ? u'T' + match.captured(2).rightJustified(2, u'0') + match.captured(3) : QString();
    QStringList readings;
    for (const char *form :
         {"yyyy/M/d", "d.M.yyyy", "d/M/yyyy", "M/d/yyyy", "d MMM yyyy", "d MMMM yyyy", "d-MMM-yyyy", "MMM d, yyyy", "MMMM d, yyyy"}) {
        if (const QDate day = QLocale::c().toDate(match.captured(1), QString::fromLatin1(form)); day.isValid())
            readings.append(day.toString(Qt::ISODate) + time);
    }
    readings.removeDuplicates();
    return readings;
}

/// Invalid if @p text is no date.
QDateTime dateIn(std::string_view text, RoundTo round, const Calendar &calendar)
{
    static const QRegularExpression compactDate(u"^((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)(?=T|$)"_s),
        compactTime(u"T(\\d\\d)(\\d\\d)(\\d\\d)"_s), beforeZone(u" +(?=[Z+-])"_s), beforeTime(u"[T, ]+"_s),
        oneDigit(u"(?<=[-T])(\\d)(?!\\d)"_s), zone(u"T.*[Z+-]"_s);
    constexpr qsizetype onlyMonth = 7, onlyDate = 10;
    QString iso = fromUtf8(text).remove(beforeZone).replace(beforeTime, u"T"_s).replace(oneDigit, u"0\\1"_s);
    if (iso.size() > 4 && iso[4] != u'-' && (iso.size() == 8 || iso.contains(u'T')))
        iso.replace(compactDate, u"\\1-\\2-\\3"_s).replace(compactTime, u"T\\1:\\2:\\3"_s);
    if (iso.size() < onlyMonth || iso[4] != u'-')
        return {};
    if (iso.contains(zone))
        return QDateTime::fromString(iso, Qt::ISODateWithMs);
    const QString missing = iso.size() == onlyMonth ? u"-01T00:00Z"_s : iso.size() == onlyDate ? u"T00:00Z"_s : u"Z"_s;
    const QDateTime wall = QDateTime::fromString(iso + missing, Qt::ISODateWithMs); // as UTC, whose clock skips nothing
    const QDateTime when = atWallTime(wall.date(), wall.time(), calendar.zone);
    return when.isValid() && iso.size() <= onlyDate ? roundedTo(when, iso.size() == onlyMonth ? u"M" : u"d", round, calendar) : when;
}

/// Invalid if @p text is no date, or may mean two.
QDateTime dateInAnySpelling(std::string_view text, RoundTo round, const Calendar &calendar)
{
    if (QDateTime when = dateIn(text, round, calendar); when.isValid())
        return when;
    const QStringList readings = readingsOf(fromUtf8(text));
    return readings.size() == 1 ? dateIn(readings.first().toStdString(), round, calendar) : QDateTime();
}

std::optional<TimePoint> epochMillis(std::string_view text)
{
    qint64 millis = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), millis);
    constexpr qint64 yearTenThousand = 253'402'300'800'000;
    if (error != std::errc{} || end != text.data() + text.size() || millis > yearTenThousand || millis < -yearTenThousand)
        return std::nullopt;
    return TimePoint(Millis(millis));
}

} // namespace

Result<TimePoint> parseTime(std::string_view text, TimePoint now, const Calendar &calendar, RoundTo round)
{
    constexpr std::size_t longestTime = 200, compactDateLength = 8;
    text = trimmed(text);
    if (text.size() > longestTime)
        return notATime(text.substr(0, longestTime));
    QDateTime when;
    if (text.starts_with("now"))
        when = applyMath(text.substr(3), QDateTime::fromMSecsSinceEpoch(now.time_since_epoch().count(), calendar.zone), round, calendar);
    else if (const std::size_t bars = text.find("||"); bars != std::string_view::npos)
        when = applyMath(text.substr(bars + 2), dateInAnySpelling(text.substr(0, bars), RoundTo::Start, calendar).toTimeZone(calendar.zone),
                         round, calendar);
    else if (const auto millis = epochMillis(text); millis && text.size() != compactDateLength)
        return *millis;
    else
        when = dateInAnySpelling(text, round, calendar);
    if (when.isValid())
        return toTimePoint(when);
    if (const auto millis = epochMillis(text))
        return *millis;
    if (const auto ago = parseDuration(text))
        return now - *ago;
    const QStringList readings = readingsOf(fromUtf8(text));
    if (readings.size() > 1)
        return fail(ErrorCode::InvalidInput,
                    userText("timeRange.ambiguousDate", u"\"%1\" is ambiguous, because day and month could be swapped: expected %2"_s,
                             quoted(text), joinWithOr(readings)));
    return notATime(text);
}

Result<TimeRange> parseTimeRange(std::string_view from, std::string_view to, TimePoint now, const Calendar &calendar)
{
    const auto start = parseTime(from, now, calendar, RoundTo::Start);
    if (!start)
        return tl::unexpected(start.error());
    const auto end = parseTime(to, now, calendar, RoundTo::End);
    if (!end)
        return tl::unexpected(end.error());
    if (*start > *end)
        return fail(ErrorCode::InvalidInput,
                    userText("timeRange.endBeforeStart", u"The time range ends (%1) before it starts (%2)"_s, quoted(to), quoted(from)));
    return TimeRange{*start, *end};
}

} // namespace mdash
