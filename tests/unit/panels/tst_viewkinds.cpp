#include "panelfixture.h"

#include "support/jsontext.h"

#include <QTest>

using namespace mdash;
using namespace mdash::test;

namespace {

using Texts = std::vector<std::string>;

PanelView shown(const std::string &panel, Frames frames)
{
    return PanelFixture(jsonText(panel)).view(std::move(frames));
}

template<class Body>
Body shownAs(const std::string &panel, Frames frames)
{
    return std::get<Body>(shown(panel, std::move(frames)).body);
}

Frame frameOf(std::vector<Field> fields)
{
    Frame frame;
    frame.fields = std::move(fields);
    return frame;
}

Field twoTimes()
{
    return field("Time", Column::times({start, start + 1000}));
}

Frame places()
{
    return frameOf({field("lat", numbers({1, 2, 3})), field("lon", numbers({4, 5, 6})), field("n", numbers({0, 50, 100}))});
}

} // namespace

/// Trend, XY chart, candlestick, geomap, node graph, canvas and repeated log lines.
class tst_ViewKinds : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void trend_drawsBooleans()
    {
        Column on(FieldType::Boolean);
        on.append(true);
        on.append(false);
        const auto body = shownAs<view::TrendBody>("{'type':'trend'}", {frameOf({field("x", numbers({1, 2})), field("on", on)})});
        QCOMPARE(body.chart.series.at(0).values, (view::Numbers{1, 0}));
    }

    void xyChart_hasOneYForAManualSeries()
    {
        const auto body = shownAs<view::XyBody>(
            "{'type':'xychart','options':{'mapping':'manual','series':[{'y':{'matcher':{'id':'byType','options':'number'}}}]}}",
            {places()});
        QCOMPARE(body.layers.size(), 1u);
    }

    void xyChart_takesSizesFromTheOptionsOfTheSizeField()
    {
        const auto body = shownAs<view::XyBody>(
            "{'type':'xychart','options':{'series':[{'y':{'matcher':{'id':'byType','options':'number'}},"
            "'size':{'matcher':{'id':'byName','options':'n'}}}]},'fieldConfig':{'overrides':[{'matcher':{'id':'byName','options':'n'},"
            "'properties':[{'id':'custom.pointSize.min','value':20}]}]}}",
            {places()});
        QCOMPARE(body.layers.size(), 1u);
        QCOMPARE(body.layers[0].sizes, (view::Numbers{20, 38, 50}));
    }

    void xyChart_movesCommonWordsToTheAxis()
    {
        const auto body = shownAs<view::XyBody>(
            "{'type':'xychart'}",
            {frameOf({field("x", numbers({1})), field("disk a used", numbers({2})), field("disk b used", numbers({3}))})});
        QCOMPARE((Texts{body.layers.at(0).name, body.layers.at(1).name, body.axes.at(0).label}), (Texts{"a", "b", "disk used"}));
    }

    void candles_findLabelledFieldsAndUseOneTwice()
    {
        const auto body = shownAs<view::TimeSeriesBody>(
            "{'type':'candlestick','options':{'fields':{'high':'close'}}}",
            {frameOf({twoTimes(), field("close", numbers({5, 6}), {{"s", "x"}}), field("open", numbers({1, 2}), {{"s", "x"}})})});
        QCOMPARE(body.series.at(body.candles->open).values, (view::Numbers{1, 2}));
        QCOMPARE(body.series.at(body.candles->high).name, std::string("close x"));
        QCOMPARE(body.series.at(body.candles->close).values, (view::Numbers{5, 6}));
    }

    void candles_withoutVolumeIncludeItAmongAllFields()
    {
        const auto body =
            shownAs<view::TimeSeriesBody>("{'type':'candlestick','options':{'mode':'candles','includeAllFields':true}}",
                                          {frameOf({twoTimes(), field("open", numbers({1, 2})), field("volume", numbers({7, 8}))})});
        QVERIFY(!body.candles->volume);
        QCOMPARE(body.series.back().name, std::string("volume"));
    }

    void geomap_scalesTheRadius()
    {
        const auto body = shownAs<view::MapBody>(
            "{'type':'geomap','options':{'layers':[{'config':{'style':{'size':{'field':'n','min':2,'max':20}}}}]}}", {places()});
        QCOMPARE(body.layers.at(0).sizes, (view::Numbers{4, 22, 40}));
    }

    void canvas_scalesAConnectionByTheRangeOfItsField()
    {
        const auto body = shownAs<view::CanvasBody>(
            "{'type':'canvas','options':{'root':{'elements':[{'connections':[{'size':{'field':'lat','min':1,'max':9}}]}]}}}", {places()});
        QCOMPARE(body.connections.at(0).width, 9.0);
    }

    void missingField_isNamedInANotice()
    {
        for (const char *panel :
             {"{'type':'candlestick','options':{'fields':{'open':'gone'}}}",
              "{'type':'xychart','options':{'series':[{'color':{'matcher':{'id':'byName','options':'gone'}}}]}}",
              "{'type':'geomap','options':{'layers':[{'config':{'style':{'color':{'field':'gone'}}}}]}}",
              "{'type':'canvas','options':{'root':{'elements':[{'type':'text','background':{'color':{'field':'gone'}}}]}}}"}) {
            const PanelView view = shown(panel, {frameOf({twoTimes(), field("lat", numbers({1, 2})), field("lon", numbers({3, 4}))})});
            QVERIFY2(view.notices.size() == 1, panel);
            QCOMPARE(view.notices[0].text.toStdString(), std::string("An option is ignored: no field is named \"gone\"."));
        }
    }

    void nodeGraph_ofEdgesSumsIncomingValues()
    {
        const auto body = shownAs<view::GraphBody>(
            "{'type':'nodeGraph'}", {frameOf({field("source", Column::strings({"a", "b"})), field("target", Column::strings({"c", "c"})),
                                              field("mainStat", numbers({2, 5}))})});
        QCOMPARE(body.nodes.at(1).title, std::string("c"));
        QCOMPARE(body.nodes.at(1).stats, Texts{"7"});
        QVERIFY(body.nodes.at(0).stats.empty());
    }

    void logs_omitRepeatedLines()
    {
        const Frame lines =
            frameOf({field("Line", Column::strings({"2020-01-02T03:04:05.6Z a 1", "2021-01-02T03:04:05.7+01:00 a 1",
                                                    "2021-01-02T03:04:05.7+01:00 a 2", "2021-01-02T03:04:05.7+01:00 b 2"}))});
        for (const auto &[strategy, expected] : std::map<std::string, Texts>{
                 {"none", {"", "", "", ""}}, {"exact", {"2×", "", ""}}, {"numbers", {"", "2×", ""}}, {"signature", {"", "3×"}}}) {
            const PanelView view = shown("{'type':'logs','options':{'dedupStrategy':'" + strategy + "'}}", {lines});
            Texts details;
            for (const view::LogLine &line : std::get<view::LogsBody>(view.body).lines)
                details.push_back(line.detail);
            QCOMPARE(details, expected);
            QVERIFY(view.notices.empty());
        }
    }
};

QTEST_APPLESS_MAIN(tst_ViewKinds)
#include "tst_viewkinds.moc"
