#include "features/alerting/routing/timeinterval.h"

#include "features/alerting/routing/notificationdocument.h"

#include <QDateTime>
#include <QTest>

using namespace mdash;

class tst_TimeInterval : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void contains_data()
    {
        QTest::addColumn<QByteArray>("json");
        QTest::addColumn<QString>("instant"); // UTC
        QTest::addColumn<bool>("expected");
        const auto row = [](const char *name, const char *json, const char *timestamp, bool expected) {
            QTest::newRow(name) << QByteArray(json) << QString::fromLatin1(timestamp) << expected;
        };
        row("nothing named: always", "{}", "2026-12-21T05:00:00Z", true);
        const char *const night = R"({"times":[{"start_time":"22:00","end_time":"24:00"},{"start_time":"00:00","end_time":"06:00"}]})";
        row("last minute of the day", night, "2026-12-21T23:59:59Z", true);
        row("end is not within", night, "2026-12-21T06:00:00Z", false);
        row("weekday", R"({"weekdays":["Monday:Friday"]})", "2026-12-21T05:00:00Z", true);
        row("Sunday", R"({"weekdays":["monday:saturday"]})", "2026-12-20T05:00:00Z", false);
        row("last day of a month", R"({"days_of_month":["-1"]})", "2028-02-29T05:00:00Z", true);
        row("not the last day of this one", R"({"days_of_month":["-1"]})", "2028-01-29T05:00:00Z", false);
        row("from the 20th to the end", R"({"days_of_month":["20:-1"]})", "2026-12-31T05:00:00Z", true);
        row("month by name", R"({"months":["may:august","december"]})", "2026-12-01T05:00:00Z", true);
        row("month by number", R"({"months":["5:8"]})", "2026-12-01T05:00:00Z", false);
        row("year", R"({"years":["2026:2027"]})", "2028-01-01T00:00:00Z", false);
        const char *const berlin = R"({"times":[{"start_time":"08:00","end_time":"09:00"}],"location":"Europe/Berlin"})";
        row("winter time", berlin, "2026-12-21T07:30:00Z", true);
        row("summer time", berlin, "2026-07-21T07:30:00Z", false);
        row("a link to a zone", R"({"times":[{"start_time":"22:00","end_time":"24:00"}],"location":"US/Eastern"})", "2026-12-21T03:30:00Z",
            true);
        row("all members have to hold", R"({"weekdays":["monday"],"months":["may"]})", "2026-12-21T05:00:00Z", false);
    }
    void contains()
    {
        QFETCH(const QByteArray, json);
        QFETCH(const QString, instant);
        const auto document = JsonDocument::parse(json.toStdString());
        const auto interval = TimeInterval::read(document->root());
        QVERIFY2(interval, qPrintable(interval ? UserText() : interval.error().detail));
        const TimePoint time{Millis(QDateTime::fromString(instant, Qt::ISODate).toMSecsSinceEpoch())};
        QTEST(interval->contains(time), "expected");
    }

    void weekdayRanges_wrapAroundTheWeekAlsoWhenSplit()
    {
        const std::string names[] = {"sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"};
        const TimePoint sunday{std::chrono::days(3)};
        for (int range = 0; range < 7 * 7; ++range) {
            const int first = range / 7, length = range % 7;
            const std::string written = R"([{"weekdays":[)" + ('"' + names[first] + ':' + names[(first + length) % 7] + '"') + "]}]";
            const TimeInterval interval = TimeInterval::read(JsonDocument::parse(written)->root().elements().at(0)).value();
            for (int day = 0; day < 7; ++day)
                QCOMPARE(interval.contains(sunday + std::chrono::days(first + day)), day <= length);
        }
    }

    void weekdayRanges_areStoredAsWritten()
    {
        NotificationDocument document = defaultNotifications();
        document.muteTimings.push_back({QStringLiteral("weekend"), R"([{"weekdays":["friday:monday"]}])", {}});
        const std::string stored = notificationsText(document);
        QCOMPARE(readNotifications(stored, 1)->muteTimings.at(0).intervals, document.muteTimings.at(0).intervals);
    }

    void read_reportsInvalidInput_data()
    {
        QTest::addColumn<QByteArray>("json");
        for (const char *json :
             {R"({"times":[{"start_time":"9:00","end_time":"10:00"}]})", R"({"times":[{"start_time":"22:00","end_time":"06:00"}]})",
              R"({"weekdays":["mon"]})", R"({"days_of_month":["0"]})", R"({"days_of_month":["5:1"]})", R"({"months":["13"]})",
              R"({"years":["x"]})", R"({"location":"Berlin"})", R"({"location":1})", R"({"weekdays":"monday"})",
              R"({"weekday":["monday"]})", R"({"days_of_month":["-5:3"]})"})
            QTest::newRow(json) << QByteArray(json);
    }
    void read_reportsInvalidInput()
    {
        QFETCH(const QByteArray, json);
        const auto document = JsonDocument::parse(json.toStdString());
        const auto interval = TimeInterval::read(document->root());
        QVERIFY(!interval);
        QVERIFY2(json.contains(interval.error().detail.section(u':', 0, 0).toUtf8()), qPrintable(interval.error().detail));
    }
};

QTEST_APPLESS_MAIN(tst_TimeInterval)
#include "tst_timeinterval.moc"
