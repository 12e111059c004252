#include "models/nodemetrics.h"

#include "api/framejson.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::console;

namespace {

RawJson series(const std::string &node, std::vector<std::int64_t> times, std::vector<double> values)
{
    Frame frame;
    frame.fields.push_back(plainField("time", mdash::Column::times(std::move(times))));
    Field field = plainField("value", mdash::Column::numbers(std::move(values)));
    field.labels = Labels{{"__name__", "requests"}, {"node", node}};
    frame.fields.push_back(field);
    RawJson text{{}};
    JsonWriter json(text.text);
    writeFrame(json, frame);
    return text;
}

} // namespace

class tst_NodeMetrics : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void pointsOf_addsSeriesOfANode()
    {
        const MetricReport response{{series("a", {1000, 2000}, {1, 2}), series("a", {1000, 2000}, {10, 20}), series("b", {1000}, {5})}};
        const NodePoints points = pointsOf(response, "requests");

        QCOMPARE(points.size(), 2U);
        QCOMPARE(points.at(u"a"_s), (std::vector<QPointF>{{1000, 11}, {2000, 22}}));
        QVERIFY(pointsOf(response, "other").empty());
    }

    void growthOf_isPerSecondAndResetsWhenTheNodeRestarts()
    {
        const NodePoints growth = growthOf({{u"a"_s, {{0, 100}, {10'000, 150}, {20'000, 30}}}});

        QCOMPARE(growth.at(u"a"_s), (std::vector<QPointF>{{10'000, 5}, {20'000, 3}}));
    }

    void sharesOf_isEmptyWithoutActivity()
    {
        const NodePoints shares = sharesOf({{u"a"_s, {{1, 1}, {2, 0}, {3, 9}, {4, 1}}}}, {{u"a"_s, {{1, 4}, {2, 0}, {3, 8}}}});

        QCOMPARE(shares.at(u"a"_s), (std::vector<QPointF>{{1, 0.25}, {2, 0}, {3, 1}, {4, 0}}));
    }

    void totalOf_countsANodeUntilItsLastValueIsTooOld()
    {
        const auto total = totalOf({{u"a"_s, {{1, 1}, {2, 2}, {4, 4}}}, {u"b"_s, {{1, 10}}}}, 2);

        QCOMPARE(total, (std::vector<QPointF>{{1, 11}, {2, 12}, {4, 4}}));
    }

    void growthOf_omitsAnIncompleteStep()
    {
        const NodePoints growth = growthOf({{u"a"_s, {{0, 0}, {10'000, 10}, {11'000, 10}}}});

        QCOMPARE(growth.at(u"a"_s), (std::vector<QPointF>{{10'000, 1}}));
    }
};

QTEST_APPLESS_MAIN(tst_NodeMetrics)
#include "tst_nodemetrics.moc"
