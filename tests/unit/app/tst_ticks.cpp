#include "drawing/ticks.h"
#include "widgets/chartgeometry.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash::console;
using namespace mdash::drawing;

namespace {

ChartLine flatLine(double value, const char *stacking = nullptr)
{
    ChartLine line{.name = {}, .colour = {}, .points = {{0, value}, {1'000, value}}, .fill = 0.5};
    if (stacking)
        line.style.stack = mdash::view::Stack{"A", stacking};
    return line;
}

ChartGeometry geometryOf(const std::vector<ChartLine> &lines, const char *unit = "short")
{
    return chartGeometry({.from = 0, .to = 1'000, .lines = lines, .unit = {.id = unit}, .min = 0}, {400, 160});
}

QString ticksUpTo(double value, const char *unit)
{
    QStringList texts;
    const ChartGeometry geometry = geometryOf({flatLine(value)}, unit);
    for (const Tick &tick : geometry.scales.front().ticks)
        texts.append(tick.text);
    return texts.join(u'|');
}

} // namespace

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

    void roundNumbers_returnTwoForAnEmptyRange() { QCOMPARE(roundNumbers(5, 5, 4).size(), 2U); }

    void valueTicks_areRoundInTheirUnit()
    {
        QCOMPARE(ticksUpTo(24.0 * (1 << 30), "bytes"), u"0 B|10 GiB|20 GiB|30 GiB"_s);
        QCOMPARE(ticksUpTo(0.75, "percentunit"), u"0%|20%|40%|60%|80%"_s);
        QCOMPARE(ticksUpTo(1'900, "ms"), u"0 ms|500 ms|1 s|1.5 s|2 s"_s);
        QCOMPARE(ticksUpTo(230, "s"), u"0 s|1 min|2 mins|3 mins|4 mins"_s);
    }

    void stackedLines_addUp()
    {
        const ChartGeometry geometry = geometryOf({flatLine(1, "normal"), flatLine(3, "normal"), flatLine(2)});
        QCOMPARE(geometry.scales.front().high, 4);
        QCOMPARE(geometry.segments.at(1).base, QPolygonF() << QPointF(0, 0.25) << QPointF(1, 0.25));
        QCOMPARE(geometry.segments.at(1).top, QPolygonF() << QPointF(0, 1) << QPointF(1, 1));
        QCOMPARE(geometry.segments.at(2).top.first().y(), 0.5);
    }

    void percentStacking_fillsTheAxis()
    {
        const ChartGeometry geometry = geometryOf({flatLine(10, "percent"), flatLine(30, "percent")});
        QCOMPARE(geometry.scales.front().high, 1);
        QCOMPARE(geometry.segments.at(0).top.first().y(), 0.25);
        QCOMPARE(geometry.segments.at(1).top.first().y(), 1);
    }

    void timeTicks_areAtRoundTimes()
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
