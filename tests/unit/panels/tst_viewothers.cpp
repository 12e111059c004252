#include "panelfixture.h"
#include "panels/upgrade/upgrade.h"
#include "panels/views/redranges.h"

#include <QTest>

using namespace mdash;
using namespace mdash::test;

namespace {

const double none = std::nan("");

template<class Body>
Body bodyOf(const PanelView &view)
{
    return std::get<Body>(view.body);
}

Frame table()
{
    Frame frame;
    frame.fields = {field("host", Column::strings({"x", "y", "z"})), field("cpu", Column::numbers({1, 3, 4})), field("mem", Column::numbers({5, 6, 7}))};
    return frame;
}

} // namespace

/// Pie, bars, histogram, heatmap, states, logs and lists.
class tst_ViewOthers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void brokenInvariants_throw()
    {
        const Frame uneven{.fields = {plainField("a", Column::times({1, 2})), plainField("b", Column::numbers({1}))}};
        const Column &shorter = uneven.fields[1].values;
        QVERIFY_THROWS_EXCEPTION(std::out_of_range, std::ignore = shorter.numbers()[uneven.rows() - 1]);
        QVERIFY_THROWS_EXCEPTION(std::out_of_range, std::ignore = shorter.selected({1}));
        QVERIFY_THROWS_EXCEPTION(std::out_of_range, Column().setNull(0));
        QVERIFY_THROWS_EXCEPTION(std::out_of_range, std::ignore = view::TimeSeriesBody().series[view::Candles().close]);
        QVERIFY_THROWS_EXCEPTION(std::out_of_range, std::ignore = view::HeatmapBody().cells.back());
        QVERIFY_THROWS_EXCEPTION(std::invalid_argument, std::ignore = RedRange(std::nullopt, std::nullopt));
    }

    void pie_sharesTheWhole()
    {
        const PanelFixture panel(R"json({"type":"piechart","options":{"pieType":"donut","displayLabels":["name","percent","x"],"legend":{"displayMode":"table","values":["value","percent"]},"sort":"desc"},"fieldConfig":{"defaults":{"unit":"bytes"}}})json");
        const PanelView view = panel.view({series("a", {1}), series("b", {3}), series("c", {none})});
        const auto body = bodyOf<view::SlicesBody>(view);
        QCOMPARE(body.kind, std::string("donut"));
        QCOMPARE(body.items.size(), std::size_t(2));
        QCOMPARE(body.items[0].name, std::string("b"));
        QCOMPARE(body.items[0].ratio, 0.75);
        QCOMPARE(body.items[0].legend, (std::vector<std::string>{"3 B", "75%"}));
        QCOMPARE(body.items[0].colour, std::string("series-2"));
        QCOMPARE(body.labels, (std::vector<std::string>{"name", "percent"}));
    }

    void pie_coloursRowsApart()
    {
        const PanelFixture panel(R"json({"type":"piechart","options":{"sort":"none","reduceOptions":{"values":true,"fields":"cpu"}}})json");
        const auto body = bodyOf<view::SlicesBody>(panel.view({table()}));
        QCOMPARE(body.items.size(), std::size_t(3));
        QCOMPARE(body.items[2].colour, std::string("series-3"));
        QCOMPARE(body.items[2].name, std::string("z cpu"));
    }

    void barchart_hasCategories()
    {
        const PanelFixture panel(R"json({"type":"barchart","options":{"xField":"host","stacking":"normal","orientation":"horizontal","groupWidth":0.5,"legend":{"calcs":["max"]}},"fieldConfig":{"defaults":{"unit":"percent"}}})json");
        const auto body = bodyOf<view::BarsBody>(panel.view({table()}));
        QCOMPARE(body.categories, (std::vector<std::string>{"x", "y", "z"}));
        QCOMPARE(body.series.size(), std::size_t(2));
        QCOMPARE(body.series[1].texts[2], std::string("7%"));
        QCOMPARE(body.series[1].legend, (std::vector<std::string>{"7%"}));
        QCOMPARE(body.stacking, std::string("normal"));
        QCOMPARE(body.orientation, std::string("horizontal"));
        QCOMPARE(*body.groupWidth, 0.5);
        QCOMPARE(body.axes.size(), std::size_t(1));
    }

    void pie_isSortedAndItsPercentagesHaveTheDecimalsOfTheField()
    {
        const PanelFixture panel(
            R"({"type":"piechart","options":{"legend":{"values":["percent"]}},"fieldConfig":{"defaults":{"decimals":2}}})");
        const auto body = bodyOf<view::SlicesBody>(panel.view({series("a", {1}), series("b", {2})}));
        QCOMPARE(body.items[0].legend, (std::vector<std::string>{"66.67%"}));
    }

    void barchart_joinsSeriesOnTime()
    {
        const PanelFixture panel(R"({"type":"barchart"})");
        const auto body = bodyOf<view::BarsBody>(panel.view({series("a", {1, 2}), series("b", {3}, 60'000, start + 60'000)}));
        QCOMPARE(body.series.size(), std::size_t(2));
        QCOMPARE(body.series[1].name, std::string("b"));
        QCOMPARE(body.series[1].texts, (std::vector<std::string>{"", "3"}));
    }

    void heatmap_showsTheBucketsOfNativeHistograms()
    {
        Frame frame;
        frame.meta.type = "heatmap-cells";
        frame.fields = {field("xMax", Column::times({start, start, start + 1000})), field("yMin", numbers({1, 2, 2})),
                        field("yMax", numbers({2, 4, 4})), field("count", numbers({7, 8, 9})), field("yLayout", numbers({0, 0, 0}))};
        const auto body = bodyOf<view::HeatmapBody>(PanelFixture(R"({"type":"heatmap"})").view({frame}));
        QCOMPARE(body.y.size(), std::size_t(2));
        QCOMPARE(body.y[1].text, std::string("4"));
        QCOMPARE(body.cells[0], 7.0);
        QCOMPARE(body.cells[3], 9.0);
    }

    void nativeHistograms_ofDifferentResolutionsShareTheCoarserBuckets()
    {
        Frame frame;
        frame.meta.type = "heatmap-cells";
        frame.fields = {field("xMax", Column::times({start, start, start, start + 1000, start + 1000})),
                        field("yMin", numbers({-2, 0, 1, 1, 2})), field("yMax", numbers({-1, 0, 4, 2, 4})),
                        field("count", numbers({1, 2, 3, 4, 5}))};
        const PanelView view = PanelFixture(R"({"type":"histogram"})").view({frame});
        const auto body = bodyOf<view::BarsBody>(view);
        QCOMPARE(body.edges, (view::Numbers{-2, -1, 0, 0, 1, 4}));
        QCOMPARE(body.series.at(0).values, (view::Numbers{1, 0, 2, 0, 12}));
        QCOMPARE(view.notices.size(), std::size_t(2));
        QVERIFY(view.notices[1].text.toStdString().starts_with("The buckets of all timestamps are added up"));
    }

    void stateTimeline_mergesNumbersByTheirThresholds()
    {
        const auto body = bodyOf<view::SpansBody>(PanelFixture(R"({"type":"state-timeline"})").view({series("a", {1, 2, 90, 95})}));
        QCOMPARE(body.rows[0].spans.size(), std::size_t(2));
        QCOMPARE(body.rows[0].spans[1].text, std::string("80+"));
    }

    void timeseries_fillsGapsWithANumberThatNoValueNames()
    {
        const PanelFixture panel(
            R"({"options":{"legend":{"calcs":["last"]}},"fieldConfig":{"defaults":{"noValue":"0","unit":"percent"}}})");
        const auto body = bodyOf<view::TimeSeriesBody>(panel.view({series("a", {4, none}, 900'000)}));
        QCOMPARE(body.series[0].values, (view::Numbers{4, 0, 0, 0}));
        QCOMPARE(body.series[0].legend, (std::vector<std::string>{"0%"}));
    }

    void unknownValues_areNamedInANotice_data()
    {
        QTest::addColumn<QByteArray>("fields");
        QTest::addColumn<QByteArray>("notice");
        const auto row = [](const char *fields, const char *notice) { QTest::newRow(notice) << QByteArray(fields) << QByteArray(notice); };
        row(R"("options":{"reduceOptions":{"calcs":["average"]}})", R"(reduceOptions.calcs is "average", expected a calculation)");
        row(R"("options":{"textMode":7})", R"(textMode is "7", expected one of auto, value)");
        row(R"("fieldConfig":{"defaults":{"thresholds":{"mode":"relative"}}})", R"(thresholds.mode is "relative")");
        row(R"("fieldConfig":{"defaults":{"mappings":[{"type":"special","options":{"match":"zero"}}]}})", R"(match is "zero")");
        row(R"("fieldConfig":{"defaults":{"mappings":[{"type":"regex","options":{"pattern":"*"}}]}})", "pattern: regular expression");
        row(R"("fieldConfig":{"overrides":[{"matcher":{"id":"byMood"}}]})", R"(matcher.id is "byMood")");
        row(R"("fieldConfig":{"overrides":[{"matcher":{"id":"byValue","options":{"op":"about"}}}]})", R"(op is "about")");
        row(R"("fieldConfig":{"overrides":[{"properties":[{"id":"color","value":{"mode":"rainbow"}}]}]})", R"(color.mode is "rainbow")");
        row(R"("transformations":[{"id":"joinByField","options":{"mode":"left"}}])", R"(mode is "left", expected one of outer)");
        row(R"("transformations":[{"id":"reduce","options":{"reducers":["max","top"]}}])", R"(reducers is "top")");
        row(R"("transformations":[{"id":"limit","options":{"limitField":"few"}}])", R"(limitField is "few", expected a number)");
        row(R"("transformations":[{"id":"noop","filter":{"id":"bySize","options":"A"}}])", R"(filter.id is "bySize")");
        row(R"("transformations":[{"id":"formatTime","options":{"timezone":"Mars/Olympus"}}])", "Mars/Olympus");
    }
    void unknownValues_areNamedInANotice()
    {
        QFETCH(QByteArray, fields);
        QFETCH(QByteArray, notice);
        const PanelView view = PanelFixture(R"({"type":"stat",)" + fields.toStdString() + "}").view({series("a", {1})});
        QCOMPARE(view.count, std::size_t(1));
        QCOMPARE(view.notices.size(), std::size_t(1));
        QVERIFY2(view.notices[0].text.toStdString().find(notice.toStdString()) != std::string::npos, qPrintable(view.notices[0].text));
    }

    void histogram_counts()
    {
        const PanelFixture panel(R"json({"type":"histogram","options":{"bucketSize":2}})json");
        const auto body = bodyOf<view::BarsBody>(panel.view({series("a", {1, 1, 3, 5})}));
        QCOMPARE(body.edges, (view::Numbers{0, 2, 4, 6}));
        QCOMPARE(body.series[0].values, (view::Numbers{2, 1, 1}));
        QCOMPARE(body.series[0].name, std::string("a"));
    }

    void histogram_hasNoBucketsBetweenWholeNumbers()
    {
        const auto body = bodyOf<view::BarsBody>(PanelFixture(R"({"type":"histogram"})").view({series("a", {1, 2, 2, 4})}));
        QCOMPARE(body.edges, (view::Numbers{1, 2, 3, 4, 5}));
        QCOMPARE(body.series[0].values, (view::Numbers{1, 2, 0, 1}));
    }

    void heatmap_ordersGivenBuckets()
    {
        Frame frame;
        frame.fields = {field("Time", Column::times({start, start + 1000})), field("+Inf", numbers({0, 9})), field("10", numbers({5, none})), field("2", numbers({1, 2}))};
        const PanelFixture panel(R"json({"type":"heatmap","options":{"yAxis":{"unit":"s"},"color":{"mode":"scheme","scheme":"Oranges","exponent":0.5,"scale":"exponential"}}})json");
        const auto body = bodyOf<view::HeatmapBody>(panel.view({frame}));
        QCOMPARE(body.y.size(), std::size_t(3));
        QCOMPARE(body.y[0].text, std::string("2 s"));
        QCOMPARE(body.y[2].text, std::string("∞"));
        QCOMPARE(body.x.size(), std::size_t(2));
        QCOMPARE(body.x[1].to - body.x[1].from, 1000.0);
        QCOMPARE(body.cells[0], 1.0);
        QVERIFY(std::isnan(body.cells[2])); // zero is nothing
        QCOMPARE(body.cells[5], 9.0);
        QCOMPARE(body.scale.max, 9.0);
        QVERIFY(!body.scale.exponent); // as in Grafana, it applies only to opacity
        QCOMPARE(body.colours.back(), std::string("#7f2704"));
    }

    void heatmap_countsByItself()
    {
        const PanelFixture panel(R"json({"type":"heatmap","options":{"calculate":true,"calculation":{"xBuckets":{"mode":"size","value":"30m"},"yBuckets":{"mode":"size","value":"10"}},"color":{"mode":"opacity","fill":"dark-orange"}}})json");
        const auto body = bodyOf<view::HeatmapBody>(panel.view({series("a", {1, 2, 15}), series("b", {3, 29, none})}));
        QCOMPARE(body.y.size(), std::size_t(3));
        double total = 0;
        for (const double cell : body.cells)
            total += std::isnan(cell) ? 0 : cell;
        QCOMPARE(total, 5.0);
        QCOMPARE(body.colours.front(), std::string("#79380026"));
        QCOMPARE(*body.scale.exponent, 0.5);
    }

    void heatmap_choosesRoundBuckets()
    {
        const auto body =
            bodyOf<view::HeatmapBody>(PanelFixture(R"({"type":"heatmap","options":{"calculate":true}})").view({series("a", {0, 340})}));
        QCOMPARE(body.x[0].to - body.x[0].from, 120'000.0); // an hour / 19
        QCOMPARE(body.y[0].to, 35.0); // 340 / 9
    }

    void heatmap_countsOnALogarithmicScale()
    {
        const std::string buckets = R"({"yBuckets":{"scale":{"type":"log","log":10}}})";
        for (const std::string &fields : {R"("options":{"calculate":true,"calculation":)" + buckets + "}",
                                          R"("transformations":[{"id":"heatmap","options":)" + buckets + "}]"}) {
            const auto body =
                bodyOf<view::HeatmapBody>(PanelFixture(R"({"type":"heatmap",)" + fields + "}").view({series("a", {2, 0, 500})}));
            QCOMPARE(body.y.size(), std::size_t(3));
            QCOMPARE(body.y[2].from, 100.0);
            QCOMPARE(body.y[2].to, 1000.0);
        }
    }

    void stateTimeline_mergesEqualNeighbours()
    {
        const PanelFixture panel(R"json({"type":"state-timeline","options":{"showValue":"never","rowHeight":0.8},"fieldConfig":{"defaults":{"mappings":[{"type":"value","options":{"1":{"text":"Up","color":"green"},"0":{"text":"Down","color":"red"}}}]}}})json");
        const auto body = bodyOf<view::SpansBody>(panel.view({series("a", {1, 1, 0, none, 1})}));
        QCOMPARE(body.rows.size(), std::size_t(1));
        QCOMPARE(body.rows[0].spans.size(), std::size_t(3));
        QCOMPARE(body.rows[0].spans[0], (view::Span{start, start + 120'000, "Up", "green", {}, 1}));
        QCOMPARE(body.rows[0].spans[1], (view::Span{start + 120'000, start + 180'000, "Down", "red", {}, 0}));
        QCOMPARE(body.rows[0].spans[2].to, start + 3'600'000);
        QCOMPARE(body.legendItems.size(), std::size_t(2));
        QCOMPARE(*body.rowHeight, 0.8);
    }

    void statesOfPlainNumbers_areExplainedByTheirRanges()
    {
        const PanelFixture panel(R"json({"type":"status-history","fieldConfig":{"defaults":{"unit":"percent","thresholds":{"mode":"absolute","steps":[{"color":"green","value":null},{"color":"red","value":80}]}}}})json");
        const auto body = bodyOf<view::SpansBody>(panel.view({series("a", {1, 2, 90})}));
        QCOMPARE(body.legendItems, (std::vector<view::LegendItem>{{"< 80%", "green"}, {"80%+", "red"}}));
    }

    void statusHistory_keepsEverySample()
    {
        const auto body = bodyOf<view::SpansBody>(PanelFixture("{\"type\":\"status-history\"}").view({series("a", {1, 1, 0})}));
        QCOMPARE(body.rows[0].spans.size(), std::size_t(3));
        QCOMPARE(body.rows[0].spans[2].to - body.rows[0].spans[2].from, 60'000);
    }

    void logs_findTimeTextAndLevel()
    {
        Frame frame;
        frame.fields = {field("labels", Column::strings({"{\"app\":\"x\",\"level\":\"warn\"}", "{}"})), field("Time", Column::times({start, start + 1})),
                        field("Line", Column::strings({"hello", "an ERROR, no terror"}))};
        const PanelFixture panel(R"json({"type":"logs","options":{"showTime":true,"sortOrder":"Descending","wrapLogMessage":true}})json");
        const auto body = bodyOf<view::LogsBody>(panel.view({frame}));
        QCOMPARE(body.lines[0].text, std::string("an ERROR, no terror"));
        QCOMPARE(body.lines[0].level, std::string("error"));
        QCOMPARE(body.lines[1].level, std::string("warning"));
        QCOMPARE(body.lines[1].labels.at("app"), std::string("x"));
        QVERIFY(body.showTime && body.wrap);
    }

    void lists_sayWhatToAskFor()
    {
        const PanelFixture dashboards(R"json({"type":"dashlist","options":{"showSearch":true,"showStarred":false,"maxItems":1e300,"query":"api","tags":["web"],"folderUID":"prod","includeVars":true}})json");
        const PanelView view = dashboards.view({});
        QCOMPARE(view.state, view::PanelState::Done);
        const auto body = bodyOf<view::ListBody>(view);
        QCOMPARE(body.of, std::string("dashboards"));
        QVERIFY(body.found && body.headings && body.keepVariables && !body.starred && !body.recent && !body.keepTime);
        QCOMPARE(body.limit, std::size_t(1000));
        QCOMPARE(body.query, std::string("api"));
        QCOMPARE(body.tags, std::vector<std::string>{"web"});
        QCOMPARE(body.folderUid, std::string("prod"));
        const PanelFixture annotations(R"json({"type":"annolist","options":{"limit":-3}})json");
        QCOMPARE(bodyOf<view::ListBody>(annotations.view({})).of, std::string("annotations"));
        QCOMPARE(bodyOf<view::ListBody>(annotations.view({})).limit, std::size_t(1));
    }

    void alertLists_ofAnyAgeSayTheSame()
    {
        for (const char *json :
             {R"({"type":"alertlist","options":{"maxItems":5,"dashboardAlerts":true,"stateFilter":{"firing":true,"normal":false}}})",
              R"({"type":"alertlist","limit":"5","onlyAlertsOnDashboard":true,"stateFilter":["alerting"]})"}) {
            const view::ListBody expected{.of = "alerts", .limit = 5, .states = {"firing"}, .ofDashboard = true, .order = "name"};
            const auto dashboard = upgradeDashboard(std::string(R"({"panels":[)") + json + "]}").value();
            QVERIFY2(bodyOf<view::ListBody>(buildPanelView(dashboard->panels.at(0), {}, PanelFixture::context())) == expected, json);
        }
    }

    void nothing_isNoData_data()
    {
        QTest::addColumn<QByteArray>("type");
        for (const char *type : {"piechart", "barchart", "histogram", "heatmap", "state-timeline", "status-history", "logs"})
            QTest::newRow(type) << QByteArray(type);
    }
    void nothing_isNoData()
    {
        QFETCH(QByteArray, type);
        const PanelFixture panel("{\"type\":\"" + type.toStdString() + "\"}");
        QCOMPARE(panel.view({}).state, view::PanelState::NoData);
        QCOMPARE(panel.view({series("a", {})}).state, view::PanelState::NoData);
    }
};

QTEST_APPLESS_MAIN(tst_ViewOthers)
#include "tst_viewothers.moc"
