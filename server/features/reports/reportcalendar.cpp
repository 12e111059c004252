#include "features/reports/reportcalendar.h"

#include "base/timezone.h"
#include "base/try.h"
#include "features/reports/reportdefinition.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 calendarHour = 3'600'000, calendarDay = 24 * calendarHour;

qint64 instantOfLocalTime(QDate date, QTime time, const QTimeZone &zone)
{
    const qint64 wall = QDateTime(date, time, Qt::UTC).toMSecsSinceEpoch();
    const auto offsetAt = [&](qint64 instant) { return 1'000LL * zone.offsetFromUtc(QDateTime::fromMSecsSinceEpoch(instant, Qt::UTC)); };
    const qint64 before = offsetAt(wall - calendarDay), after = offsetAt(wall + calendarDay);
    const bool isAfterChange = offsetAt(wall - before) != before && offsetAt(wall - after) == after;
    return wall - (isAfterChange ? after : before);
}

Result<QDateTime> readScheduleDate(const QString &field, const QString &text, const QTimeZone &zone)
{
    static const QRegularExpression form(uR"(\A2\d{3}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d+)?)?(Z|[+-]\d\d:\d\d)?\z)"_s);
    const auto parts = form.match(text);
    const bool isLocal = parts.captured(1).isEmpty();
    const QDateTime given = QDateTime::fromString(isLocal ? text + u'Z' : text, Qt::ISODateWithMs);
    if (!parts.hasMatch() || !given.isValid())
        return invalidReportField(
            field, text, userText("expected.dateTime", u"a date and time such as 2027-01-31T08:00 or 2027-01-31T08:00:00+01:00"_s));
    const qint64 instant = isLocal ? instantOfLocalTime(given.date(), given.time(), zone) : given.toMSecsSinceEpoch();
    const QDateTime local = QDateTime::fromMSecsSinceEpoch(instant, zone);
    if (isLocal && local.time() != given.time())
        return invalidReportField(
            field, text, userText("expected.existingLocalTime", u"a time that is not skipped by daylight saving time on that day"_s));
    return QDateTime::fromSecsSinceEpoch(instant / 1'000, zone);
}

QString scheduleDateText(const QDateTime &time)
{
    return time.toOffsetFromUtc(time.offsetFromUtc()).toString(Qt::ISODate);
}

} // namespace

Result<ReportCalendar> ReportCalendar::of(const ReportSchedule &schedule)
{
    ReportCalendar calendar;
    calendar.m_schedule = schedule;
    TRY(calendar.readDates());
    return calendar.readFrequency().map([&] { return calendar; });
}

Result<void> ReportCalendar::readDates()
{
    if (m_schedule.timeZone.isEmpty())
        m_schedule.timeZone = u"UTC"_s;
    const auto zone = parseDashboardZone(m_schedule.timeZone.toStdString());
    if (!zone || QStringList{u"browser"_s, u"default"_s}.contains(m_schedule.timeZone, Qt::CaseInsensitive))
        return invalidReportField(u"schedule.timeZone"_s, m_schedule.timeZone,
                                  userText("expected.timeZone", u"a time zone such as Europe/Berlin"_s));
    m_zone = *zone;
    m_start = TRY(readScheduleDate(u"schedule.startDate"_s, m_schedule.startDate, m_zone));
    m_schedule.startDate = scheduleDateText(m_start);
    if (m_schedule.endDate.isEmpty())
        return {};
    const QDateTime end = TRY(readScheduleDate(u"schedule.endDate"_s, m_schedule.endDate, m_zone));
    if (end < m_start)
        return invalidReportField(u"schedule.endDate"_s, m_schedule.endDate,
                                  userText("expected.timeAfterStart", u"a time after the start"_s));
    m_end = end.toMSecsSinceEpoch();
    m_schedule.endDate = scheduleDateText(end);
    return {};
}

Result<void> ReportCalendar::readFrequency()
{
    using Steps = std::map<QString, std::pair<Unit, int>>;
    static const Steps frequencies{{u"never"_s, {Unit::Never, 1}},   {u"once"_s, {Unit::Once, 1}},   {u"hourly"_s, {Unit::Hours, 1}},
                                   {u"daily"_s, {Unit::Days, 1}},    {u"weekly"_s, {Unit::Days, 7}}, {u"monthly"_s, {Unit::Months, 1}},
                                   {u"last"_s, {Unit::MonthEnds, 1}}};
    static const Steps intervals{
        {u"hours"_s, {Unit::Hours, 1}}, {u"days"_s, {Unit::Days, 1}}, {u"weeks"_s, {Unit::Days, 7}}, {u"months"_s, {Unit::Months, 1}}};
    constexpr int maxAmount = 1'000;
    ReportSchedule &given = m_schedule;
    if (const QString day = std::exchange(given.dayOfMonth, {}); given.frequency == "monthly"_L1 && day == "last"_L1)
        given.dayOfMonth = day;
    else if (given.frequency == "monthly"_L1 && !day.isEmpty() && day.toInt() != m_start.date().day())
        return invalidReportField(u"schedule.dayOfMonth"_s, day, userText("expected.dayOfMonth", u"last, or the day of startDate"_s));
    if (given.frequency == "custom"_L1) {
        if (!intervals.contains(given.intervalFrequency))
            return invalidReportField(u"schedule.intervalFrequency"_s, given.intervalFrequency,
                                      userText("expected.intervalUnit", u"hours, days, weeks or months"_s));
        if (given.intervalAmount < 1 || given.intervalAmount > maxAmount)
            return invalidReportField(u"schedule.intervalAmount"_s, QString::number(given.intervalAmount),
                                      userText("expected.number1To1000", u"a number from 1 to 1000"_s));
        std::tie(m_unit, m_step) = intervals.at(given.intervalFrequency);
        m_step *= given.intervalAmount;
    } else if (frequencies.contains(given.frequency)) {
        std::tie(m_unit, m_step) = frequencies.at(given.effectiveFrequency());
        given.intervalFrequency.clear();
        given.intervalAmount = 0;
    } else {
        return invalidReportField(u"schedule.frequency"_s, given.frequency,
                                  userText("expected.frequency", u"once, hourly, daily, weekly, monthly, last, custom or never"_s));
    }
    if (given.workdaysOnly && m_unit != Unit::Hours && (m_unit != Unit::Days || m_step % 7 == 0))
        return invalidReportField(u"schedule.workdaysOnly"_s, u"true"_s,
                                  userText("expected.workdaysOnly", u"false, unless the schedule is hourly or daily"_s));
    return {};
}

qint64 ReportCalendar::occurrence(qint64 number) const
{
    const qint64 steps = number * m_step;
    if (m_unit == Unit::Hours || (number == 0 && m_unit != Unit::MonthEnds))
        return m_start.toMSecsSinceEpoch() + steps * calendarHour;
    QDate date = m_unit == Unit::Days ? m_start.date().addDays(steps) : m_start.date().addMonths(static_cast<int>(steps));
    if (m_unit == Unit::MonthEnds)
        date = QDate(date.year(), date.month(), date.daysInMonth());
    return instantOfLocalTime(date, m_start.time(), m_zone);
}

std::optional<qint64> ReportCalendar::firstAfter(qint64 time) const
{
    constexpr qint64 maxTested = 1'000; // every 168 hours from a Saturday never falls on a workday
    const qint64 start = m_start.toMSecsSinceEpoch();
    if (m_unit == Unit::Never || m_unit == Unit::Once)
        return m_unit == Unit::Once && start > time ? std::optional(start) : std::nullopt;
    const qint64 maxUnitLength = m_unit == Unit::Hours ? calendarHour : m_unit == Unit::Days ? calendarDay : 31 * calendarDay;
    const qint64 first = std::max<qint64>(0, (time - start) / (maxUnitLength * m_step) - 1);
    for (qint64 number = first; number < first + maxTested; ++number) {
        const qint64 due = occurrence(number);
        if (m_end && due > *m_end)
            break;
        if (due > time && (!m_schedule.workdaysOnly || QDateTime::fromMSecsSinceEpoch(due, m_zone).date().dayOfWeek() <= Qt::Friday))
            return due;
    }
    return std::nullopt;
}

qint64 ReportCalendar::latest(qint64 due, qint64 now) const
{
    for (qint64 back = calendarHour; now - back > due; back *= 2) { // avoids stepping through years hour by hour
        if (const auto recent = firstAfter(now - back); recent && *recent <= now)
            due = *recent;
    }
    for (auto next = firstAfter(due); next && *next <= now; next = firstAfter(due))
        due = *next;
    return due;
}

} // namespace mdash
