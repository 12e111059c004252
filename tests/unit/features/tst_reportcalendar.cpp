#include "features/reports/reportcalendar.h"

#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

qint64 utcMillis(const QString &text)
{
    return QDateTime::fromString(text + u'Z', Qt::ISODate).toMSecsSinceEpoch();
}

/// Up to three runs after @p after, in UTC.
QString runsAfter(const ReportSchedule &schedule, const QString &after = u"2027-01-01T00:00"_s)
{
    const auto calendar = ReportCalendar::of(schedule);
    if (!calendar)
        return calendar.error().detail;
    QStringList runs;
    for (auto due = calendar->firstAfter(utcMillis(after)); due && runs.size() < 3; due = calendar->firstAfter(*due))
        runs.append(QDateTime::fromMSecsSinceEpoch(*due, Qt::UTC).toString(u"yyyy-MM-ddTHH:mm"));
    return runs.join(u' ');
}

ReportSchedule scheduleIn(const char *zone, const char *frequency, const char *start)
{
    return {.startDate = QString::fromLatin1(start), .frequency = QString::fromLatin1(frequency), .timeZone = QString::fromLatin1(zone)};
}

} // namespace

/// The expected conversions from local time to UTC come from Python's zoneinfo with fold=0.
class tst_ReportCalendar : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aSkippedTimeMovesForwardOnThatDayOnly()
    {
        QCOMPARE(runsAfter(scheduleIn("Europe/Berlin", "daily", "2027-03-27T02:30")),
                 u"2027-03-27T01:30 2027-03-28T01:30 2027-03-29T00:30"_s);
    }

    void aRepeatedTimeCountsOnce()
    {
        QCOMPARE(runsAfter(scheduleIn("Europe/Berlin", "daily", "2027-10-30T02:30")),
                 u"2027-10-30T00:30 2027-10-31T00:30 2027-11-01T01:30"_s);
    }

    void hoursAreElapsedTime()
    {
        QCOMPARE(runsAfter(scheduleIn("Europe/Berlin", "hourly", "2027-10-31T02:30")),
                 u"2027-10-31T00:30 2027-10-31T01:30 2027-10-31T02:30"_s);
    }

    void aStartWithAnOffsetKeepsItsLocalTime()
    {
        QCOMPARE(runsAfter(scheduleIn("America/New_York", "weekly", "2027-03-08T14:00:00Z")),
                 u"2027-03-08T14:00 2027-03-15T13:00 2027-03-22T13:00"_s);
    }

    void aShortMonthUsesItsLastDay()
    {
        QCOMPARE(runsAfter(scheduleIn("UTC", "monthly", "2027-01-31T06:00")), u"2027-01-31T06:00 2027-02-28T06:00 2027-03-31T06:00"_s);
        QCOMPARE(runsAfter(scheduleIn("UTC", "last", "2028-01-05T06:00")), u"2028-01-31T06:00 2028-02-29T06:00 2028-03-31T06:00"_s);
    }

    void monthlyOnTheLastDayIsReadBackAsSent()
    {
        ReportSchedule schedule = scheduleIn("UTC", "monthly", "2028-01-05T06:00");
        schedule.dayOfMonth = u"last"_s;
        const ReportSchedule stored = ReportCalendar::of(schedule)->schedule();
        QCOMPARE(stored.frequency + u' ' + stored.dayOfMonth, u"monthly last"_s);
        QCOMPARE(runsAfter(stored), u"2028-01-31T06:00 2028-02-29T06:00 2028-03-31T06:00"_s);
    }

    void aStartLongAgoIsStillOnTime()
    {
        QVERIFY(
            runsAfter(scheduleIn("Europe/Berlin", "monthly", "2000-01-01T08:00"), u"2045-06-15T00:00"_s).startsWith("2045-07-01T06:00"_L1));
    }

    void workdaysFollowTheZoneAndTheEndIsIncluded()
    {
        ReportSchedule schedule = scheduleIn("Pacific/Auckland", "daily", "2027-01-08T08:00");
        schedule.workdaysOnly = true;
        schedule.endDate = u"2027-01-11T08:00"_s;
        QCOMPARE(runsAfter(schedule), u"2027-01-07T19:00 2027-01-10T19:00"_s);
    }

    void aCustomIntervalCountsFromTheStart()
    {
        ReportSchedule schedule = scheduleIn("UTC", "custom", "2026-12-28T06:00");
        schedule.intervalFrequency = u"weeks"_s;
        schedule.intervalAmount = 2;
        QCOMPARE(runsAfter(schedule), u"2027-01-11T06:00 2027-01-25T06:00 2027-02-08T06:00"_s);
    }

    void onlyTheLatestMissedTimeCounts()
    {
        const auto calendar = ReportCalendar::of(scheduleIn("UTC", "hourly", "2020-01-01T00:15"));
        QVERIFY(calendar);
        QCOMPARE(calendar->latest(utcMillis(u"2020-01-01T00:15"_s), utcMillis(u"2027-05-05T10:14"_s)), utcMillis(u"2027-05-05T09:15"_s));
    }

    void aStartThatDoesNotExistIsRejected()
    {
        QVERIFY(runsAfter(scheduleIn("Europe/Berlin", "daily", "2027-03-28T02:30")).contains("daylight saving"_L1));
        QVERIFY(runsAfter(scheduleIn("UTC", "daily", "2027-02-30T02:30")).startsWith("schedule.startDate"_L1));
    }
};

QTEST_GUILESS_MAIN(tst_ReportCalendar)
#include "tst_reportcalendar.moc"
