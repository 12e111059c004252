#include "panelfixture.h"

#include "panels/capabilities.h"
#include "support/jsontext.h"

#include <QTest>

using namespace mdash;
using namespace mdash::test;

namespace {

Frame shapeOf(std::vector<Field> fields)
{
    return {.fields = std::move(fields)};
}

Field shapeTimes()
{
    return field("Time", Column::times({start, start + 1000}));
}

Field shapeTexts()
{
    return field("host", Column::strings({"a", "b"}));
}

Frame speedAndPower()
{
    return shapeOf({shapeTexts(), field("speed", numbers({1, 2})), field("power", numbers({10, 30}))});
}

Frame withNested(const Frame &nested)
{
    Field rows = field("rows", numbers({2, 2}));
    rows.values.setNested(0, std::make_shared<Frame>(nested));
    return shapeOf({shapeTexts(), rows});
}

std::vector<Frame> flatShapes()
{
    Frame histogram = shapeOf({field("xMax", Column::times({start, start + 1000})), field("yMin", numbers({0, 1})),
                               field("yMax", numbers({1, 2})), field("count", numbers({3, 4}))});
    histogram.meta.type = "heatmap-cells";
    return {shapeOf({}),
            series("empty", {}),
            series("gaps", {std::nan(""), std::nan("")}),
            series("plain", {1, 2}),
            shapeOf({shapeTimes()}),
            shapeOf({shapeTexts()}),
            shapeOf({shapeTexts(), shapeTimes()}),
            shapeOf({shapeTimes(), shapeTexts()}),
            shapeOf({shapeTimes(), field("up", Column::booleans({1, 0}))}),
            shapeOf({shapeTimes(), shapeTexts(), field("load", numbers({1, INFINITY}))}),
            speedAndPower(),
            histogram};
}

PanelView withLink(std::string_view type, const std::string &url, Frames frames)
{
    const std::string links = "'links':[{'title':'Open','url':'" + url + "'}]";
    const std::string canvas = "'root':{'elements':[{'type':'text'," + links + "}]}";
    return PanelFixture(
               jsonText("{'type':'" + std::string(type) + "','options':{" + canvas + "},'fieldConfig':{'defaults':{" + links + "}}}"))
        .view(std::move(frames));
}

} // namespace

/// Any data source can be combined with any panel type.
class tst_ResultShapes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyPanelType_showsEveryShapeWithLinks()
    {
        const std::string url = "/d/x?a=${__data.fields[0]}&b=${__data.fields[1].text}&c=${__value.text}&d=${__value.time}&e=$__cell_0";
        for (const std::string_view type : dashboardCapabilities({}).panels) {
            for (const Frame &shape : flatShapes()) {
                for (const Frames &frames : {Frames{shape}, Frames{withNested(shape)}, Frames{shape, speedAndPower()}}) {
                    const std::string json = jsonOf(withLink(type, url, frames));
                    QVERIFY2(JsonDocument::parse(json), json.c_str());
                }
            }
        }
    }

    void nestedFrame_isASparklineOnlyIfItIsOneSeries()
    {
        const auto tableOf = [](const Frame &nested) {
            return std::get<view::TableBody>(withLink("table", "/", {withNested(nested)}).body);
        };
        const view::TableBody line = tableOf(series("load", {1, 2})), spans = tableOf(shapeOf({shapeTexts(), shapeTimes()}));
        QCOMPARE(line.rows.at(0).at(1).spark, (view::Numbers{1, 2}));
        QVERIFY(line.nested.empty() && spans.rows.at(0).at(1).spark.empty());
        QCOMPARE(spans.nested.at(0).rows.at(1).at(0).text, "b");
    }

    void linkOfATrend_refersToTheFieldsOfTheData()
    {
        const PanelView trend = withLink("trend", "/d/x?host=${__data.fields[0]}&speed=${__data.fields.speed}", {speedAndPower()});
        QCOMPARE(std::get<view::TrendBody>(trend.body).chart.series.at(0).links.at(0).url, "/d/x?host=b&speed=2");
    }

    void linkOfACanvasElementWithoutAField_hasAnEmptyValue()
    {
        const PanelView canvas = withLink("canvas", "/d/x?value=${__value.text}", {speedAndPower()});
        QCOMPARE(std::get<view::CanvasBody>(canvas.body).data.rows.at(0).at(0).links.at(0).url, "/d/x?value=");
    }
};

QTEST_APPLESS_MAIN(tst_ResultShapes)
#include "tst_resultshapes.moc"
