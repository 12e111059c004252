#include "drawing/ticks.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash::drawing;

class tst_Ticks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { qputenv("TZ", "UTC"); }

    void roundNumbers_encloseTheRange()
    {
        QCOMPARE(roundNumbers(0, 287, 3), (std::vector<double>{0, 100, 200, 300}));
        QCOMPARE(roundNumbers(12, 19, 4), (std::vector<double>{12, 14, 16, 18, 20}));
        QCOMPARE(roundNumbers(-3, 3, 2), (std::vector<double>{-5, 0, 5}));
    }

    void roundNumbers_ofNoRangeAreStillTwo() { QCOMPARE(roundNumbers(5, 5, 4).size(), 2U); }

    void timeTicks_standAtRoundTimes()
    {
        const qint64 from = 1'700'000'000'000; // 22:13:20
        const auto ticks = timeTicks(from, from + 3'600'000, 4);
        QCOMPARE(ticks.front(), (Tick{1'700'000'100'000 + 0.0, u"22:15"_s}));
        QVERIFY(ticks.size() <= 5);
        QCOMPARE(timeTicks(from, from + 5 * 86'400'000LL, 5).front().text, u"15 Nov"_s);
    }
};

QTEST_APPLESS_MAIN(tst_Ticks)
#include "tst_ticks.moc"
