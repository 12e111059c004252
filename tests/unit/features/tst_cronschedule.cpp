#include "base/epochtime.h"
#include "base/timestamp.h"
#include "features/signin/settings/cronschedule.h"

#include <QTest>

using namespace mdash;

class tst_CronSchedule : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void findsTheNextRun()
    {
        const TimePoint tuesday = fromEpochMillis(1'700'000'000'000); // 2023-11-14T22:13:20Z
        const std::pair<const char *, const char *> cases[] = {
            {"0 1 * * *", "2023-11-15T01:00:00Z"},      {"0 0 1 * * *", "2023-11-15T01:00:00Z"},
            {"20 13 22 * * ?", "2023-11-15T22:13:20Z"}, {"*/10 * * * *", "2023-11-14T22:20:00Z"},
            {"5/20 * * * *", "2023-11-14T22:25:00Z"},   {"0 6,18 * * THU-sat", "2023-11-16T06:00:00Z"},
            {"0 0 1 * fri", "2023-11-17T00:00:00Z"},    {"0 0 29 feb *", "2024-02-29T00:00:00Z"},
            {"@weekly", "2023-11-19T00:00:00Z"},        {"@every 30m", "2023-11-14T22:30:00Z"}};
        for (const auto &[text, next] : cases)
            QCOMPARE(formatTimestamp(epochMillisOf(CronSchedule::parse(QString::fromUtf8(text)).value().nextAfter(tuesday))).c_str(), next);
    }

    void rejectsWhatWouldNeverRun()
    {
        for (const char *text :
             {"", "nightly", "* * * *", "60 * * * *", "*/0 * * * *", "5-1 * * * *", "1, * * * *", "0 0 30 2 *", "@every 0s"})
            QVERIFY2(!CronSchedule::parse(QString::fromUtf8(text)), text);
    }
};

QTEST_APPLESS_MAIN(tst_CronSchedule)
#include "tst_cronschedule.moc"
