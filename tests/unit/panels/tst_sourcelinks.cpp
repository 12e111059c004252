#include "panelfixture.h"

#include "panels/links/sourcelinks.h"
#include "panels/upgrade/jsontree.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::test;

namespace {

/// Apostrophes stand for quotes.
std::string linkJson(std::string text)
{
    std::ranges::replace(text, '\'', '"');
    return text;
}

Frames withLinkSettings(Frames frames, const std::string &settings, bool mayExplore = true)
{
    addSourceLinks(frames, JsonDocument::parse(linkJson(settings)).value().root(), {mayExplore});
    return frames;
}

Frames lokiLine(const std::string &text)
{
    return {{{},
             "A",
             {.preferredVisualisationType = "logs"},
             {field("labels", Column::strings({linkJson("{'app':'shop','trace_id':'t1'}")})), field("Time", Column::times({start})),
              field("Line", Column::strings({text}))}}};
}

/// The uid of each data source is its type.
PanelView linkedView(const std::string &panel, Frames frames)
{
    ViewContext context = PanelFixture::context();
    context.exploreTargets = [](const std::string &uid) {
        return uid == "gone" ? std::nullopt : std::optional(ExploreTarget{uid, "My " + uid, uid, uid != "zipkin"});
    };
    return PanelFixture(linkJson(panel)).view(std::move(frames), context);
}

view::Links linksOfLine(Frames frames)
{
    return std::get<view::LogsBody>(linkedView("{'type':'logs'}", std::move(frames)).body).lines.at(0).links;
}

/// The query text of a link to Explore, else its URL, else its problem.
QString destinationOfLink(const view::Link &link)
{
    const std::size_t at = link.url.find("panes=");
    if (at == std::string::npos)
        return QString::fromStdString(link.url + link.problem.toStdString());
    const auto panes = JsonDocument::parse(QByteArray::fromPercentEncoding(link.url.c_str() + at + 6).toStdString()).value();
    const JsonValue query = panes.root()["a"]["queries"].elements().at(0);
    return query["expr"].text(query["query"].text());
}

QString destinationsOfLinks(const view::Links &links)
{
    QStringList all;
    std::ranges::transform(links, std::back_inserter(all), destinationOfLink);
    return all.join(u' ');
}

Frame exemplarsOf(const std::string &refId, const std::string &instance, const std::vector<double> &values)
{
    return {"exemplar",
            refId,
            {.resultType = "exemplar"},
            {field("Time", Column::times(std::vector(values.size(), start + 1))), field("Value", numbers(values)),
             field("instance", Column::strings(std::vector(values.size(), instance))),
             field("trace_id", Column::strings(std::vector<std::string>(values.size(), "abc")))}};
}

} // namespace

class tst_SourceLinks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void derivedFields_data()
    {
        QTest::addColumn<QString>("entries");
        QTest::addColumn<QString>("expected");
        QTest::newRow("first group") << "{'name':'T','matcherRegex':'id=([^ ]+)','url':'/t?q=${__value.raw}'}"
                                     << "/t?q=a%26b";
        QTest::newRow("no match") << "{'name':'T','matcherRegex':'span=(.+)','url':'/t'}"
                                  << "";
        QTest::newRow("label") << "{'name':'T','matcherType':'label','matcherRegex':'^trace','url':'/$app/${__value.raw}'}"
                               << "/shop/t1";
        QTest::newRow("one name")
            << "{'name':'T','matcherRegex':'id=(.)','url':'/1'},{'name':'T','matcherRegex':'(x)','url':'/${__value.raw}'}"
            << "/1 /a";
        QTest::newRow("script") << "{'name':'T','matcherRegex':'to=(.+)','url':'${__value.raw}'}"
                                << "";
        QTest::newRow("after an invalid one") << "{'name':'U','matcherRegex':'('},{'name':'T','matcherRegex':'(.)','url':'/t'}"
                                              << "/t";
        QTest::newRow("query") << "{'name':'T','matcherRegex':'id=(...)','datasourceUid':'elasticsearch','url':'id:${__value.raw}'}"
                               << "id:a\\&b";
        QTest::newRow("unsupported") << "{'name':'T','matcherRegex':'(.)','datasourceUid':'zipkin'}"
                                     << "This version cannot query data sources of type zipkin.";
        QTest::newRow("deleted") << "{'name':'T','matcherRegex':'(.)','datasourceUid':'gone'}"
                                 << "The link's data source \"gone\" was not found.";
    }

    void derivedFields()
    {
        QFETCH(const QString, entries);
        const std::string settings = "{'derivedFields':[" + entries.toStdString() + "]}";
        QTEST(destinationsOfLinks(linksOfLine(withLinkSettings(lokiLine("id=a&b to=javascript:x"), settings))), "expected");
    }

    void dataLinks_matchFieldNames_andWithholdQueriesFromViewers()
    {
        const std::string settings =
            "{'dataLinks':[{'field':'^Li','url':'/${__value.raw}'},{'field':'Line','datasourceUid':'loki','url':'q'}]}";
        QCOMPARE(destinationsOfLinks(linksOfLine(withLinkSettings(lokiLine("x"), settings))), u"/x q"_s);
        QCOMPARE(destinationsOfLinks(linksOfLine(withLinkSettings(lokiLine("x"), settings, false))), u"/x"_s);
    }

    void invalidSettings_areReported()
    {
        const std::string settings = "{'derivedFields':[{'name':'T','matcherRegex':'('},7],'dataLinks':{'a':1},"
                                     "'exemplarTraceIdDestinations':[{'name':'a','url':'ftp:x'},{'name':'a','url':'${__value.raw:raw}'}]}";
        const UserTextList warnings = linkSettingWarnings(JsonDocument::parse(linkJson(settings)).value().root());
        QCOMPARE(warnings.size(), 4);
        QCOMPARE(warnings[1].toStdString(), "jsonData.derivedFields[1]: name: expected a string, got null");
        QCOMPARE(linkedView("{'type':'logs'}", withLinkSettings(lokiLine("x"), settings)).notices.size(), 1u);
    }

    void correlations_data()
    {
        for (const char *name : {"target", "line", "steps", "query", "expected"})
            QTest::addColumn<QString>(name);
        const char *unsafe = "This value cannot be inserted safely into the link's query.";
        QTest::newRow("logfmt") << "loki"
                                << "a=1 b=\"x \\\"y\""
                                << "{'type':'logfmt'}"
                                << "$a `$b` $app"
                                << "1 `x \"y` shop";
        QTest::newRow("last match") << "loki"
                                    << "ID=1 ID=2"
                                    << "{'type':'regex','expression':'id=(.)','mapValue':'v'}"
                                    << "$v"
                                    << "2";
        QTest::newRow("field name") << "loki"
                                    << "id=1"
                                    << "{'type':'regex','expression':'=(.)'}"
                                    << "$Line"
                                    << "1";
        QTest::newRow("named groups") << "loki"
                                      << "a-b"
                                      << "{'type':'regex','expression':'(?<x>.)-(?<y>.)'}"
                                      << "$y $x"
                                      << "b a";
        QTest::newRow("missing variable") << "loki"
                                          << "a=1"
                                          << "{'type':'logfmt'}"
                                          << "$b"
                                          << "";
        QTest::newRow("macros") << "prometheus"
                                << "up"
                                << ""
                                << "$Line[$__interval] $__rate_interval $1"
                                << "up[$__interval] $__rate_interval $1";
        QTest::newRow("quotes") << "loki"
                                << "a\"} b"
                                << ""
                                << "{x=\"$Line\"}"
                                << "{x=\"a\\\"} b\"}";
        QTest::newRow("regular expression") << "prometheus"
                                            << "a.b"
                                            << ""
                                            << "{x=~\"$Line\"}"
                                            << "{x=~\"a\\\\.b\"}";
        QTest::newRow("SQL string") << "postgres"
                                    << "o'b"
                                    << ""
                                    << "x = '${__value.raw}'"
                                    << "x = 'o''b'";
        QTest::newRow("SQL code") << "postgres"
                                  << "1 OR true"
                                  << ""
                                  << "x = $Line" << unsafe;
        QTest::newRow("macro in the value") << "postgres"
                                            << "$__timeFrom()"
                                            << ""
                                            << "x = '$Line'" << unsafe;
        QTest::newRow("unknown step") << "loki"
                                      << "a"
                                      << "{'type':'xml'}"
                                      << "q"
                                      << "The link has a transformation of type \"xml\": expected logfmt or regex.";
    }

    void correlations()
    {
        QFETCH(const QString, target);
        QFETCH(const QString, line);
        QFETCH(const QString, steps);
        QFETCH(const QString, query);
        const std::string config = linkJson("{'field':'Line','transformations':[" + steps.toStdString() + "],'target':") +
                                   JsonTree::object({{"expr", query.toStdString()}}).json() + '}';
        Frames frames = lokiLine(line.toStdString());
        addCorrelationLinks(frames, {"loki", target.toStdString(), "More", config}, {true});
        QTEST(destinationsOfLinks(linksOfLine(frames)), "expected");
    }

    void exemplars_belongToTheirSeries_once()
    {
        Frames frames{series("a", {1, 2}), series("b", {1, 2}), series("b", {3, 4}), exemplarsOf("A", "b", {1.5}),
                      exemplarsOf("B", "b", {1.5})};
        frames[2].refId = frames[2].fields[1].config.displayNameFromDS = "B";
        frames = withLinkSettings(frames,
                                  "{'exemplarTraceIdDestinations':[{'name':'trace_id','url':'/${__value.raw}','datasourceUid':'loki'}]}");
        const auto body = std::get<view::TimeSeriesBody>(linkedView("{'fieldConfig':{'defaults':{'unit':'s'}}}", frames).body);
        QCOMPARE(body.series.size(), 3u);
        QCOMPARE(body.exemplars.size(), 1u);
        QCOMPARE(body.exemplars[0].series, (std::vector<std::string>{"b", "B"}));
        QCOMPARE(body.exemplars[0].text, "1.50 s");
        QCOMPARE(destinationsOfLinks(body.exemplars[0].links), u"abc /abc"_s);
    }

    void exemplars_overTheLimit_keepTheLargest()
    {
        std::vector<double> values(1'001);
        std::iota(values.begin(), values.end(), 0.0);
        const PanelView shown = linkedView("{'type':'heatmap'}", {series("1", {1, 2}), exemplarsOf("A", "a", values)});
        QCOMPARE(std::ranges::min(std::get<view::HeatmapBody>(shown.body).exemplars, {}, &view::Exemplar::value).value, 1.0);
        QCOMPARE(shown.notices.at(0).text.toStdString(), "The largest 1000 of 1001 exemplars are shown.");
    }
};

QTEST_APPLESS_MAIN(tst_SourceLinks)
#include "tst_sourcelinks.moc"
