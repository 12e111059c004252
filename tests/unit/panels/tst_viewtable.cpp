#include "panelfixture.h"

#include <QTest>

using namespace mdash;
using namespace mdash::test;

namespace {

const double none = std::nan("");

const view::TableBody &bodyOf(const PanelView &view)
{
    return std::get<view::TableBody>(view.body);
}

Frame table()
{
    Frame frame;
    frame.refId = "A";
    frame.fields = {field("Time", Column::times({start, start + 61'000, start + 122'000})), field("host", Column::strings({"x", "Y", "z"})),
                    field("cpu", numbers({0.25, none, 0.75})), field("id", Column::strings({"1", "2", "3"}))};
    return frame;
}

} // namespace

class tst_ViewTable : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void build_showsCells()
    {
        const PanelView view = PanelFixture(R"json({"type":"table","fieldConfig":{"defaults":{"unit":"percentunit"},"overrides":[{"matcher":{"id":"byName","options":"id"},"properties":[{"id":"custom.hidden","value":true},{"id":"unit","value":"string"}]},)json"
            R"json({"matcher":{"id":"byName","options":"host"},"properties":[{"id":"unit","value":"string"},{"id":"custom.width","value":120},{"id":"custom.align","value":"center"},{"id":"custom.filterable","value":true},)json"
            R"json({"id":"links","value":[{"title":"t","url":"/d/h?var-id=${__data.fields.id}&h=${__value.text}&c=${__data.fields['cpu']}&n=${__data.fields[2].numeric}"}]}]}]}})json").view({table()});
        const view::TableBody &body = bodyOf(view);
        QCOMPARE(body.columns.size(), std::size_t(3));
        QCOMPARE(body.columns[0].type, std::string("time"));
        QCOMPARE(*body.columns[1].width, 120.0);
        QCOMPARE(body.columns[1].align, std::string("center"));
        QVERIFY(body.columns[1].filterable);
        QCOMPARE(body.columns[2].align, std::string("right"));
        QCOMPARE(body.rows[0][0].text, std::string("2023-11-14 22:13:20"));
        QCOMPARE(std::get<double>(body.rows[0][0].value), static_cast<double>(start));
        QCOMPARE(body.rows[0][2].text, std::string("25%"));
        QCOMPARE(body.rows[1][2].text, std::string());
        QCOMPARE(QString::fromStdString(body.rows[0][1].links[0].url), QStringLiteral("/d/h?var-id=1&h=x&c=25%25&n=0.25"));
        QCOMPARE(*view.count, std::size_t(3));
    }

    void build_coloursCells()
    {
        const PanelFixture panel(R"json({"type":"table","fieldConfig":{"defaults":{"color":{"mode":"thresholds"},"thresholds":{"mode":"absolute","steps":[{"color":"green","value":null},{"color":"red","value":0.5}]}},"overrides":[)json"
            R"json({"matcher":{"id":"byName","options":"cpu"},"properties":[{"id":"custom.cellOptions","value":{"type":"gauge","mode":"lcd"}},{"id":"min","value":0},{"id":"max","value":1}]},)json"
            R"json({"matcher":{"id":"byName","options":"id"},"properties":[{"id":"custom.displayMode","value":"color-background-solid"},{"id":"mappings","value":[{"type":"value","options":{"2":{"text":"two","color":"blue"}}}]}]},)json"
            R"json({"matcher":{"id":"byName","options":"host"},"properties":[{"id":"custom.cellOptions","value":{"type":"color-text"}}]}]}})json");
        const view::TableBody body = bodyOf(panel.view({table()}));
        QCOMPARE(body.columns[2].cell, std::string("gauge-lcd"));
        QCOMPARE(*body.rows[2][2].ratio, 0.75);
        QCOMPARE(body.rows[2][2].colour, std::string("red"));
        QCOMPARE(body.columns[3].cell, std::string("color-background-solid"));
        QCOMPARE(body.rows[1][3].text, std::string("two"));
        QCOMPARE(body.rows[1][3].background, std::string("blue"));
        QCOMPARE(body.rows[0][1].colour, std::string("green"));
        QCOMPARE(body.rows[0][0].colour, std::string());
    }

    void build_sortsMissingValuesLast()
    {
        const auto hosts = [](bool desc) {
            const PanelFixture panel(std::string(R"({"type":"table","options":{"sortBy":[{"displayName":"cpu","desc":)") + (desc ? "true" : "false") + "}]}}");
            const view::TableBody body = bodyOf(panel.view({table()}));
            std::string text;
            for (const auto &row : body.rows)
                text += row[1].text;
            return text + std::to_string(body.sort->column);
        };
        QCOMPARE(hosts(false), std::string("xzY2"));
        QCOMPARE(hosts(true), std::string("zxY2"));
    }

    void build_hasAFooter()
    {
        const PanelFixture panel(R"json({"type":"table","options":{"footer":{"show":true,"reducer":["sum"],"enablePagination":true},"cellHeight":"md","showHeader":false}})json");
        const view::TableBody body = bodyOf(panel.view({table()}));
        QCOMPARE(body.footer.size(), std::size_t(4));
        QCOMPARE(body.footer[0].text, std::string("Total"));
        QCOMPARE(body.footer[2].text, std::string("1"));
        QVERIFY(body.pagination);
        QVERIFY(!body.showHeader);
        QCOMPARE(body.cellHeight, std::string("md"));
    }

    void build_picksAFrame()
    {
        const PanelFixture panel(R"json({"type":"table","options":{"frameIndex":1}})json");
        const view::TableBody body = bodyOf(panel.view({series("a", {1}), series("b", {2, 3})}));
        QCOMPARE(body.frames, (std::vector<std::string>{"a", "b"}));
        QCOMPARE(body.rows.size(), std::size_t(2));
        QCOMPARE(body.columns[1].name, std::string("b"));
    }

    void build_showsTheFrameThatTheViewerChose()
    {
        const PanelFixture panel(R"json({"type":"table","options":{"frameIndex":1}})json");
        const Frames frames{series("a", {1}), series("b", {2, 3}), series("empty", {})};
        ViewContext context = PanelFixture::context();
        context.frame = 0;
        QCOMPARE(bodyOf(panel.view(frames, context)).columns[1].name, std::string("a"));
        context.frame = 2;
        QCOMPARE(panel.view(frames, context).state, view::PanelState::Done); // the selector stays
        QCOMPARE(bodyOf(panel.view(frames, context)).frame, std::size_t(2));
        context.frame = 3;
        QCOMPARE(bodyOf(panel.view(frames, context)).frame, std::size_t(0));
    }

    void build_showsAllFramesAsOneUntilTheViewerChoosesOne()
    {
        const PanelFixture panel(R"json({"type":"table","options":{"frameIndex":-1}})json");
        const auto counted = [](const char *refId) { return Frame{{}, refId, {}, {{"n", {}, Column::numbers({60, 60}), {}}}}; };
        const view::TableBody all = bodyOf(panel.view({counted("A"), counted("B")}));
        QCOMPARE(all.rows.size(), std::size_t(4));
        QCOMPARE(all.rows[3][0].text + ' ' + all.rows[3][1].text, std::string("B 60"));
        QCOMPARE(bodyOf(panel.view({series("a", {1}), series("b", {2, 3})})).columns.size(), std::size_t(3));
        ViewContext context = PanelFixture::context();
        context.frame = 1;
        QCOMPARE(bodyOf(panel.view({counted("A"), counted("B")}, context)).rows.size(), std::size_t(2));
    }

    void otherVisualizations_reportFramesThatTheyLeaveOut()
    {
        Frame words;
        words.fields = {field("host", Column::strings({"x"})), field("load", Column::numbers({1}))};
        for (const auto &[type, first] : {std::pair{"barchart", words}, {"timeseries", series("a", {1, 2})}}) {
            const PanelView view = PanelFixture(std::string(R"({"type":")") + type + "\"}").view({first, words});
            QCOMPARE(view.notices.size(), std::size_t(1));
            QVERIFY(view.notices[0].text.toStdString().starts_with("This visualization shows 1 of 2 frames."));
        }
    }

    void transformations_takeTheValuesOfVariables()
    {
        const PanelFixture panel(R"json({"type":"table","transformations":[{"id":"filterFieldsByName","options":{"byVariable":true,"include":{"variable":"$columns"}}},
            {"id":"filterByValue","options":{"type":"include","match":"any","filters":[{"fieldName":"host","config":{"id":"equal","options":{"value":"$host"}}}]}}]})json");
        Scope scope;
        scope.set("columns", ScopeValue{.values = {"host", "cpu"}, .texts = {"Host", "Processor"}});
        scope.set("host", ScopeValue{.values = {"x"}, .texts = {"The first"}});
        ViewContext context = PanelFixture::context();
        context.scope = &scope;
        const view::TableBody body = bodyOf(panel.view({table()}, context));
        QCOMPARE(body.columns.size(), std::size_t(2));
        QCOMPARE(body.rows.size(), std::size_t(1));
    }

    void configFromData_setsWhatItsMappingsSay()
    {
        const PanelFixture panel(R"json({"type":"table","fieldConfig":{"defaults":{"custom":{"cellOptions":{"type":"color-text"}}}},"transformations":[{"id":"configFromData","options":{"configRefId":"names","applyTo":{"id":"byName","options":"id"},
            "mappings":[{"fieldName":"key","handlerKey":"mappings.value"},{"fieldName":"person","handlerKey":"mappings.text"},{"fieldName":"tone","handlerKey":"mappings.color"}]}},
            {"id":"configFromData","options":{"configRefId":"limits"}}]})json");
        Frame names, limits;
        names.refId = "names";
        names.fields = {field("key", Column::strings({"1", "3"})), field("person", Column::strings({"Ada", "Bo"})), field("tone", Column::strings({"blue", "red"}))};
        limits.refId = "limits";
        limits.fields = {field("Unit", Column::strings({"percentunit"})), field("threshold1", Column::numbers({0.5}))};
        const view::TableBody body = bodyOf(panel.view({table(), names, limits}));
        QCOMPARE(body.rows[0][3].text, std::string("Ada"));
        QCOMPARE(body.rows[2][3].colour, std::string("red"));
        QCOMPARE(body.rows[0][2].text, std::string("25%"));
        QCOMPARE(body.rows[0][2].colour, std::string("green"));
        QCOMPARE(body.rows[2][2].colour, std::string("red"));
        QVERIFY(body.frames.empty());
    }

    void truths_areWrittenSmall()
    {
        Frame frame;
        frame.fields = {field("up", Column::booleans({1, 0}))};
        const view::TableBody body = bodyOf(PanelFixture(R"({"type":"table"})").view({frame}));
        QCOMPARE(body.rows[0][0].text, std::string("true"));
        QCOMPARE(body.rows[1][0].text, std::string("false"));
    }

    void noNumber_hasNoUnit()
    {
        Frame frame;
        frame.fields = {field("share", Column::numbers({none}))};
        QCOMPARE(bodyOf(PanelFixture(R"json({"type":"table","fieldConfig":{"defaults":{"unit":"percent"}}})json").view({frame})).rows[0][0].text, std::string("NaN"));
    }

    void build_stopsAtTenThousandRows()
    {
        const PanelView view = PanelFixture(R"({"type":"table"})").view({series("a", std::vector<double>(10'500, 1))});
        QCOMPARE(bodyOf(view).rows.size(), std::size_t(10'000));
        QCOMPARE(bodyOf(view).total, std::size_t(10'500));
        QCOMPARE(view.notices.size(), std::size_t(1));
    }

    void build_drawsUnknownPanelsAsTables()
    {
        const PanelView view = PanelFixture(R"({"type":"sankey-panel"})").view({table()});
        QCOMPARE(view.state, view::PanelState::Unsupported);
        QVERIFY(view.error->message.toStdString().find("sankey-panel") != std::string::npos);
        QCOMPARE(bodyOf(view).rows.size(), std::size_t(3));
    }

    void build_saysThatALibraryPanelIsMissing()
    {
        PanelFixture panel("{}");
        panel.panel.type.clear();
        const PanelView view = panel.view({});
        QCOMPARE(view.state, view::PanelState::Unsupported);
        QVERIFY(view.error->message.toStdString().find("library panel") != std::string::npos);
    }
};

QTEST_APPLESS_MAIN(tst_ViewTable)
#include "tst_viewtable.moc"
