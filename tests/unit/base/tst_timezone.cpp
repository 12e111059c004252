#include "base/timezone.h"

#include <QTest>

using namespace mdash;

class tst_TimeZone : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void namesAndLinks_haveTheOffsetsOfTheIanaDatabase_data()
    {
        QTest::addColumn<int>("januaryMinutes");
        QTest::addColumn<int>("julyMinutes");
        QTest::newRow("Europe/Berlin") << 60 << 120;
        QTest::newRow("europe/berlin") << 60 << 120;
        QTest::newRow("Europe/Kiev") << 120 << 180;
        QTest::newRow("US/Eastern") << -300 << -240;
        QTest::newRow("EST5EDT") << -300 << -240;
        QTest::newRow("CET") << 60 << 120;
        QTest::newRow("Asia/Calcutta") << 330 << 330;
        QTest::newRow("Singapore") << 480 << 480;
        QTest::newRow("Etc/GMT+5") << -300 << -300;
        QTest::newRow("Etc/UTC") << 0 << 0;
        QTest::newRow("GMT") << 0 << 0;
        QTest::newRow("utc") << 0 << 0;
    }
    void namesAndLinks_haveTheOffsetsOfTheIanaDatabase()
    {
        QFETCH(int, januaryMinutes);
        QFETCH(int, julyMinutes);
        const Result<QTimeZone> zone = parseTimeZone(QTest::currentDataTag());
        QVERIFY(zone);
        QCOMPARE(zone->offsetFromUtc(QDate(2026, 1, 15).startOfDay(Qt::UTC)), januaryMinutes * 60);
        QCOMPARE(zone->offsetFromUtc(QDate(2026, 7, 15).startOfDay(Qt::UTC)), julyMinutes * 60);
    }

    void local_isTheZoneOfTheMachine() { QCOMPARE(*parseTimeZone("Local"), QTimeZone::systemTimeZone()); }

    void otherNames_areRejected()
    {
        for (const char *name : {"", "Berlin", "Europe", "Mars/Olympus", "ABC3", "zone.tab", "../../etc/localtime", "right/UTC"})
            QVERIFY2(!parseTimeZone(name), name);
    }
};

QTEST_APPLESS_MAIN(tst_TimeZone)
#include "tst_timezone.moc"
