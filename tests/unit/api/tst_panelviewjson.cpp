#include "api/codec/describedjson.h"
#include "api/views/panelviewjson.h"
#include "api/views/panelviewtypes.h"

#include <QTest>

#include <limits>

using namespace mdash;

namespace {

std::string textOf(const PanelView &view)
{
    std::string text;
    JsonWriter writer(text);
    writePanelView(writer, view);
    return text;
}

PanelView panelOf(const char *type)
{
    PanelView view;
    view.type = type;
    view.title = "t";
    return view;
}

/// A panel with @p body, as its JSON reads.
template<class Body>
void comesBack(const char *type, Body body)
{
    PanelView view = panelOf(type);
    view.body = std::move(body);
    const auto read = readResponse<PanelView>(textOf(view));
    QVERIFY2(read, qPrintable(read ? UserText() : read.error().detail));
    QCOMPARE(textOf(*read), textOf(view));
    QVERIFY(*read == view);
}

PanelView seriesView()
{
    view::TimeSeriesBody body;
    body.x = view::EvenTimes{1000, 500, 3};
    body.range = {1000, 2000};
    view::Series series;
    series.name = "a";
    series.colour = "series-1";
    series.axis = "y1";
    series.unit.id = series.unit.kernel = "short";
    series.values = {1, 2.5, std::numeric_limits<double>::quiet_NaN()};
    series.spanNulls = 60000.0;
    body.series.push_back(series);
    body.axes.emplace_back().id = "y1";
    PanelView view = panelOf("timeseries");
    view.count = 1;
    view.body = body;
    return view;
}

} // namespace

class tst_PanelViewJson : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void writePanelView_leavesOutWhatSaysNothing()
    {
        PanelView view = panelOf("text");
        view.state = view::PanelState::NoData;
        QCOMPARE(textOf(view), std::string(R"({"type":"text","state":"nodata","title":"t"})"));
    }

    void writePanelView_writesSeriesAsTheBrowserReadsThem()
    {
        const auto json = JsonDocument::parse(textOf(seriesView()));
        QVERIFY(json);
        const JsonValue body = json->root()["timeseries"];
        QCOMPARE(body["x"]["count"].integer(), 3);
        const JsonValue series = body["series"].elements().at(0);
        QCOMPARE(series["values"].json(), std::string("[1,2.5,null]"));
        QCOMPARE(series["spanNulls"].number(), 60000.0);
        QCOMPARE(series["unit"].json(), std::string(R"({"id":"short","kernel":"short"})"));
        QVERIFY(!series["hidden"].exists());
        QCOMPARE(body["axes"].elements().at(0)["scale"]["kind"].string(), std::string_view("linear"));
        QCOMPARE(json->root()["count"].integer(), 1);
    }

    void writePanelView_writesErrors()
    {
        PanelView view = panelOf("stat");
        view.state = view::PanelState::Error;
        view.error = view::PanelError{"query.failed", QStringLiteral("no \"route\""), "", "A"};
        const auto json = JsonDocument::parse(textOf(view));
        QVERIFY(json);
        QCOMPARE(json->root()["error"]["message"].string(), std::string_view("no \"route\""));
        QVERIFY(!json->root()["error"]["hint"].exists());
    }

    void writePanelView_writesCells()
    {
        view::TableBody body;
        view::Cell cell;
        cell.text = "12 %";
        cell.value = 12.0;
        cell.background = "red";
        cell.ratio = 0.12;
        body.columns.emplace_back();
        body.rows.push_back({cell, view::Cell{}});
        PanelView view = panelOf("table");
        view.body = body;
        const auto json = JsonDocument::parse(textOf(view));
        QVERIFY(json);
        QCOMPARE(json->root()["table"]["rows"].json(), std::string(R"([[{"t":"12 %","v":12,"b":"red","g":0.12},{}]])"));
    }

    void everyBody_isReadBackTheSame()
    {
        view::Series series{.name = "a", .colour = "red", .axis = "y", .unit = {"short", "short"}, .values = {1, 2.5}};
        series.links = {{"docs", "/d/a", true}};
        series.hidden.tooltip = true;
        series.stack = view::Stack{"g"};
        comesBack("timeseries",
                  view::TimeSeriesBody{.x = std::vector<std::int64_t>{5, 7}, .series = {series}, .thresholds = {{}, {1.5, 2.5}}});
        comesBack(
            "stat",
            view::StatsBody{
                .items = {{.name = "a", .text = "1", .number = 1, .spark = view::Spark{{1, 2}, {3, 4}}, .steps = {{0.5, "red"}}}, {}}});
        comesBack("table", view::TableBody{.columns = {{"a"}},
                                           .rows = {{{"1", 1.0}, {"b", std::string("b")}, {}}},
                                           .sort = view::TableSort{0, true},
                                           .total = 1});
        comesBack("piechart", view::SlicesBody{.items = {{"a", 1, "1", 1, "red", {"1"}}}, .labels = {"name", "percent"}});
        comesBack(
            "heatmap",
            view::HeatmapBody{.x = {{"1", 0, 1}}, .y = {{"2", 1, 2}}, .cells = {3}, .colours = {"heat-1"}, .scale = {0, 3, "0", "3", 0.5}});
        comesBack("barchart", view::BarsBody{.categories = {"a"}, .series = {{"s", "red", {1}, {"1"}, {}}}, .edges = {0, 1}});
        comesBack(
            "state-timeline",
            view::SpansBody{.range = {1, 2}, .rows = {{"r", {{1, 2, "up", "green"}}}}, .legendItems = {{"up", "green"}}, .rowHeight = 0.9});
        comesBack("logs", view::LogsBody{.lines = {{1, "info", "text", {{"job", "a"}}, "more"}}, .wrap = true});
        comesBack("text",
                  view::TextBody{{{{}, "bare", {}, {}}, {"p", {}, {{"class", "x"}}, {{{}, "", {}, {}}, {"br", {}, {}, {}}}}}, "bare"});
        comesBack("dashlist", view::ListBody{.of = "dashboards", .starred = true, .limit = 10, .tags = {"a"}});
    }

    void etagOf_changesWithEveryByte()
    {
        const std::string text = textOf(seriesView());
        const std::string etag = etagOf(text);
        QCOMPARE(etag.size(), std::size_t(32));
        QCOMPARE(etagOf(text), etag);
        for (std::size_t i = 0; i < text.size(); ++i) {
            std::string other = text;
            other[i] ^= 1;
            QVERIFY(etagOf(other) != etag);
        }
        QVERIFY(etagOf(text + '\0') != etag);
    }
};

QTEST_APPLESS_MAIN(tst_PanelViewJson)
#include "tst_panelviewjson.moc"
