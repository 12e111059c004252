#include "base/duration.h"
#include "base/timerange.h"
#include "base/timezone.h"

#include "support/vectors.h"

#include <QDateTime>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

TimePoint at(const char *iso)
{
    return TimePoint(Millis(QDateTime::fromString(QString::fromLatin1(iso), Qt::ISODateWithMs).toMSecsSinceEpoch()));
}

} // namespace

class tst_TimeRange : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void times_areReadAsInTheBrowser()
    {
        const JsonDocument vectors = readVectorFile("times");
        const Calendar berlin(parseTimeZone("Europe/Berlin").value());
        const auto expectEnds = [](const JsonValue &one, TimePoint now, const Calendar &calendar) {
            for (const auto &[end, round] : {std::pair{"from", RoundTo::Start}, std::pair{"to", RoundTo::End}}) {
                const auto time = mdash::parseTime(one["text"].string(), now, calendar, round);
                QVERIFY2(time == at(qPrintable(one[end].text())), (end + one.json()).c_str());
            }
        };
        for (const JsonValue &one : vectors.root()["math"].elements()) {
            const std::string_view day = one["weekStart"].string();
            const Qt::DayOfWeek weekStart = day == "sunday" ? Qt::Sunday : day == "saturday" ? Qt::Saturday : Qt::Monday;
            const Calendar calendar(parseTimeZone(one["zone"].string()).value(), weekStart, static_cast<int>(one["fiscalStart"].integer()));
            expectEnds(one, at(qPrintable(one["now"].text())), calendar);
        }
        for (const JsonValue &one : vectors.root()["dates"].elements())
            expectEnds(one, {}, berlin);
        for (const JsonValue &text : vectors.root()["refused"].elements())
            QVERIFY2(!mdash::parseTime(text.string(), {}, berlin, RoundTo::Start), text.json().c_str());
    }

    void durations_areReadAsInTheBrowser()
    {
        const JsonDocument vectors = readVectorFile("durations");
        for (const JsonValue &one : vectors.root()["read"].elements())
            QVERIFY2(parseDuration(one["text"].string()) == Millis(one["millis"].integer()), one.json().c_str());
        for (const JsonValue &text : vectors.root()["refused"].elements())
            QVERIFY2(!parseDuration(text.string()), text.json().c_str());
    }

    void fiscalYears_beginWithTheMonthOfTheCalendar()
    {
        const Calendar fromJune(QTimeZone::utc(), Qt::Monday, 5);
        const TimePoint now = at("2024-05-31T10:00:00Z");
        QVERIFY(parseTimeRange("now/fy", "now/fy", now, fromJune) ==
                (TimeRange{at("2023-06-01T00:00:00Z"), at("2024-05-31T23:59:59.999Z")}));
        QVERIFY(mdash::parseTime("now-1Q/fQ", now, fromJune, RoundTo::Start) == at("2023-12-01T00:00:00Z"));
    }

    void dayAndMonthThatCouldBeSwapped_areNotGuessed()
    {
        const auto time = mdash::parseTime("01/02/2024", {}, QTimeZone::utc(), RoundTo::Start);
        QVERIFY(!time && time.error().detail.endsWith("2024-02-01 or 2024-01-02"_L1));
    }

    void parseTime_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<bool>("end");
        QTest::addColumn<QByteArray>("expected");
        QTest::newRow("now") << "now"_ba << false << "2024-05-15T10:20:30.500Z"_ba;
        QTest::newRow("minus") << "now-6h"_ba << false << "2024-05-15T04:20:30.500Z"_ba;
        QTest::newRow("blanks") << " now - 1d / d"_ba << false << "2024-05-14T00:00:00Z"_ba;
        QTest::newRow("milliseconds") << "now-500ms"_ba << false << "2024-05-15T10:20:30Z"_ba;
        QTest::newRow("from a date") << "2024-01-31||+1M/d"_ba << true << "2024-02-29T23:59:59.999Z"_ba;
        QTest::newRow("compact") << "20240501T101500"_ba << false << "2024-05-01T10:15:00Z"_ba;
        QTest::newRow("compact date") << "20240501"_ba << false << "2024-05-01T00:00:00Z"_ba;
        for (const char *spelling : {"2024/05/23 9:30", "23.5.2024 09:30", "5/23/2024 9:30", "23/05/2024 9:30", "May 23, 2024 9:30"})
            QTest::newRow(spelling) << QByteArray(spelling) << false << "2024-05-23T09:30:00Z"_ba;
        QTest::newRow("a month") << "2024-04"_ba << true << "2024-04-30T23:59:59.999Z"_ba;
        QTest::newRow("day") << "now/d"_ba << false << "2024-05-15T00:00:00Z"_ba;
        QTest::newRow("day end") << "now/d"_ba << true << "2024-05-15T23:59:59.999Z"_ba;
        QTest::newRow("yesterday") << "now-1d/d"_ba << false << "2024-05-14T00:00:00Z"_ba;
        QTest::newRow("week from Monday") << "now/w"_ba << false << "2024-05-13T00:00:00Z"_ba;
        QTest::newRow("month end") << "now/M"_ba << true << "2024-05-31T23:59:59.999Z"_ba;
        QTest::newRow("quarter") << "now-1Q/Q"_ba << false << "2024-01-01T00:00:00Z"_ba;
        QTest::newRow("quarter end") << "now/Q"_ba << true << "2024-06-30T23:59:59.999Z"_ba;
        QTest::newRow("fiscal quarter") << "now/fQ"_ba << false << "2024-04-01T00:00:00Z"_ba;
        QTest::newRow("fiscal year") << "now-1fy/fy"_ba << false << "2023-01-01T00:00:00Z"_ba;
        QTest::newRow("date") << "2024-05-01"_ba << false << "2024-05-01T00:00:00Z"_ba;
        QTest::newRow("date at the end") << "2024-05-01"_ba << true << "2024-05-01T23:59:59.999Z"_ba;
        QTest::newRow("millis") << "1715768430500"_ba << false << "2024-05-15T10:20:30.500Z"_ba;
        QTest::newRow("iso") << "2024-05-01 12:00:00"_ba << false << "2024-05-01T12:00:00Z"_ba;
        QTest::newRow("bare duration") << "5m"_ba << false << "2024-05-15T10:15:30.500Z"_ba;
    }
    void parseTime()
    {
        QFETCH(QByteArray, text);
        QFETCH(bool, end);
        QFETCH(QByteArray, expected);
        const auto time = mdash::parseTime(text.toStdString(), at("2024-05-15T10:20:30.500Z"), QTimeZone::utc(),
                                           end ? RoundTo::End : RoundTo::Start);
        QVERIFY(time);
        QCOMPARE(time->time_since_epoch().count(), at(expected.constData()).time_since_epoch().count());
    }

    void parseTime_refuses_data()
    {
        QTest::addColumn<QByteArray>("text");
        for (const char *text : {"", "now-", "now-6", "now-6x", "now/q", "now/fd", "now/f", "now+99999999999999999999d", "tomorrow", "2024-13-01"})
            QTest::newRow(text) << QByteArray(text);
    }
    void parseTime_refuses()
    {
        QFETCH(QByteArray, text);
        const auto time = mdash::parseTime(text.toStdString(), TimePoint{}, QTimeZone::utc(), RoundTo::Start);
        QVERIFY(!time);
        QCOMPARE(time.error().code, ErrorCode::InvalidInput);
    }

    void parseTimeRange_beginsWeeksAsAsked()
    {
        const auto range = parseTimeRange("now/w", "now/w", at("2024-05-15T10:20:30Z"), {QTimeZone::utc(), Qt::Sunday});
        QCOMPARE(range->from.time_since_epoch().count(), at("2024-05-12T00:00:00Z").time_since_epoch().count());
        QCOMPARE(range->to.time_since_epoch().count(), at("2024-05-18T23:59:59.999Z").time_since_epoch().count());
    }

    void parseTimeRange_refusesReversed()
    {
        QVERIFY(!parseTimeRange("now", "now-1h", at("2024-05-15T10:20:30Z"), QTimeZone::utc()));
    }

    void durations_roundTrip()
    {
        QCOMPARE(parseDuration("1h30m")->count(), 5'400'000);
        QCOMPARE(parseDuration("1m0s")->count(), 60'000);
        QCOMPARE(parseDuration("15")->count(), 15'000);
        QCOMPARE(parseDuration("250ms")->count(), 250);
        QCOMPARE(parseDuration("7d")->count(), 604'800'000);
        QVERIFY(!parseDuration("-5m"));
        QVERIFY(!parseDuration("5 minutes"));
        QVERIFY(!parseDuration("1e400y"));
        QCOMPARE(formatDuration(Millis(90'000)), std::string("1m30s"));
        QCOMPARE(formatInterval(Millis(90'000)), std::string("1m"));
        QCOMPARE(formatInterval(Millis(0)), std::string("1ms"));
    }
};

QTEST_APPLESS_MAIN(tst_TimeRange)
#include "tst_timerange.moc"
