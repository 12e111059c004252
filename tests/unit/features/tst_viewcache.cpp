#include "viewstage.h"

#include <QTest>

using namespace mdash;
using namespace std::chrono_literals;

namespace {

/// One graph with a query variable. The clock starts 80 s after a multiple of two minutes, the interval of the default range.
struct SharedGraph : ViewStage
{
    SharedGraph()
    {
        sources.json = "{'schemaVersion':39,'time':{'from':'now-24h','to':'now'},'templating':{'list':[{'name':'job','type':'query',"
                       "'query':'jobs','refresh':1}]},'panels':[{'id':1,'type':'timeseries','title':'$job','targets':[{'expr':'up'}]}]}";
        setJob("api");
    }

    void setJob(const std::string &name) { sources.prometheus.values["\"jobs\""] = {name}; }

    /// Requests the graph, with more @p members. Returns whether the whole response came from the cache.
    bool request(const std::string &members = {})
    {
        const auto json = JsonDocument::parse(jsonText("{'panels':[{'id':1}]" + members + "}"));
        const ViewBody body = *service.sharedView(caller, *service.load(caller, u"d1"_s), *readViewRequest(json->root()));
        const auto *cached = std::get_if<JoinedText>(&body);
        received = cached ? cached->plain() : std::string();
        response = lines(*(cached ? std::make_shared<BodyStream>() : std::get<0>(body)));
        return cached != nullptr;
    }

    [[nodiscard]] JsonValue panel() const { return response[response.size() - 2].root(); }
    [[nodiscard]] Millis ageOf(const JsonValue &range) const { return clock.now() - TimePoint(Millis(range["to"].integer())); }
    [[nodiscard]] Millis ageOfPanel() const { return ageOf(panel()["view"]["timeseries"]["range"]); }

    std::vector<JsonDocument> response;
};

} // namespace

class tst_ViewCache : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void modelCache_chargesASmallDashboardItsMeasuredTwelveKilobytes()
    {
        ModelCache cache(120'000);
        std::vector<std::weak_ptr<const LoadedDashboard>> versions;
        for (int version = 1; version <= 100; ++version)
            versions.emplace_back(*cache.load(DashboardId{1}, version, R"({"panels":[{"id":1,"type":"stat"}]})"));
        const auto kept = std::ranges::count_if(versions, [](const auto &version) { return !version.expired(); });
        QVERIFY(kept >= 5 && kept <= 10);
    }

    void panelsAreReused_butTheDashboardRangeIsExact()
    {
        SharedGraph graph;
        QVERIFY(!graph.request());
        graph.clock.advance(9s);
        QVERIFY(graph.request());
        QVERIFY(graph.ageOfPanel() == 9s);
        QVERIFY(graph.ageOf(graph.response[0].root()["range"]) == 0s);
    }

    void annotationSwitches_runOnlyVisibleQueries()
    {
        SharedGraph graph;
        graph.sources.json = "{'schemaVersion':39,'annotations':{'list':[{'name':'a','datasource':'Prom','enable':false,'expr':'a'},"
                             "{'name':'b','datasource':'Prom','enable':false,'hide':true,'expr':'b'}]}}";
        graph.request();
        QCOMPARE(graph.sources.prometheus.asked.size(), 0u);
        QVERIFY(!graph.request(",'annotations':{'0:a':true,'1:b':true}"));
        QCOMPARE(graph.sources.prometheus.asked.size(), 1u);
        QCOMPARE(graph.response[0].root()["annotationSwitches"].json(), jsonText("[{'key':'0:a','name':'a','enabled':true}]"));
    }

    void aFoldedRowClone_leavesTheOthersTheirRepeatIndex()
    {
        SharedGraph graph;
        graph.sources.json = "{'schemaVersion':39,'templating':{'list':[{'name':'h','type':'custom','query':'a,b','includeAll':true}]},"
                             "'panels':[{'id':2,'type':'row','repeat':'h','gridPos':{'y':0}},{'id':1,'type':'text','gridPos':{'y':1}}]}";
        graph.request();
        QVERIFY(!graph.request(",'rowClones':[{'id':2,'values':['a'],'open':false}]"));
        const auto layout = graph.response[0].root()["layout"].elements();
        QCOMPARE(layout.size(), 3u);
        QVERIFY(layout[0]["collapsed"].boolean() && !layout[1]["collapsed"].boolean());
        QCOMPARE(layout[2]["repeatIndex"].integer(), 1);
    }

    void aViewExpiresWithTheResultsBehindIt()
    {
        SharedGraph graph;
        const std::string absolute = ",'from':'1600000000000','to':'1600003600000'", otherView = absolute + ",'weekStart':'sunday'";
        graph.request(absolute);
        graph.clock.advance(9s);
        QVERIFY(!graph.request(otherView));
        QVERIFY(graph.request(otherView));
        QCOMPARE(graph.sources.prometheus.asked.size(), 1u);
        graph.clock.advance(1s);
        QVERIFY(!graph.request(otherView));
        QCOMPARE(graph.sources.prometheus.asked.size(), 2u);
    }

    void aViewExpiresWhenItsQueryWouldGetANewPoint()
    {
        SharedGraph graph;
        graph.clock.advance(24s); // one second before a multiple of 15 s
        graph.request(",'from':'now-2h'");
        graph.clock.advance(1s);
        QVERIFY(!graph.request(",'from':'now-2h'"));
        QVERIFY(graph.sources.prometheus.asked.back().query.range.to == graph.clock.now());
    }

    void aShortTimeAxisMovesEverySecond()
    {
        SharedGraph graph;
        graph.request(",'from':'now-5m'");
        graph.clock.advance(1s);
        graph.request(",'from':'now-5m'");
        QVERIFY(graph.ageOfPanel() == 0s);
    }

    void theEtagIgnoresAnAxisThatMovedByLessThanAPixel()
    {
        SharedGraph graph;
        graph.request();
        const std::string etag(graph.panel()["etag"].string());
        graph.clock.advance(30s);
        QVERIFY(!graph.request());
        QVERIFY(graph.panel()["etag"].string() == etag);
        graph.clock.advance(2min);
        graph.request();
        QVERIFY(graph.panel()["etag"].string() != etag);
    }

    void tabsLoadedAtDifferentTimesSharePanels_ifTheirVariablesAreEqual()
    {
        SharedGraph graph;
        graph.request(",'loadedFrom':0,'loadedTo':60000");
        graph.clock.advance(1s);
        graph.request(",'loadedFrom':0,'loadedTo':120000");
        QVERIFY(graph.ageOfPanel() == 1s);
        graph.setJob("web");
        graph.request(",'loadedFrom':0,'loadedTo':180000");
        QCOMPARE(graph.panel()["view"]["title"].string(), "web");
    }

    void panelsOfDifferentWidthsShareAPrometheusQuery_ifTheirIntervalIsEqual()
    {
        SharedGraph graph;
        graph.request(",'panels':[{'id':1,'width':600}]");
        QVERIFY(!graph.request(",'panels':[{'id':1,'width':800}]"));
        QCOMPARE(graph.sources.prometheus.asked.size(), 1u);
        graph.request(",'panels':[{'id':1,'width':1400}]");
        QCOMPARE(graph.sources.prometheus.asked.size(), 2u);
    }

    void viewersDoNotShareWithEditors_whoseVariableValuesAreTrusted()
    {
        SharedGraph graph;
        graph.caller.role = OrgRole::Editor;
        graph.request();
        graph.caller.role = OrgRole::Viewer;
        QVERIFY(!graph.request());
    }

    void aFailedVariableIsQueriedAgain()
    {
        SharedGraph graph;
        graph.sources.prometheus.values.clear();
        graph.request();
        graph.setJob("api");
        QVERIFY(!graph.request());
        QCOMPARE(graph.panel()["view"]["title"].string(), "api");
    }

    void aFailedQueryIsSentAgain()
    {
        SharedGraph graph;
        graph.sources.prometheus.answersAtOnce = false;
        graph.request();
        graph.sources.prometheus.answer(0, Error{ErrorCode::BadGateway, u"down"_s, {}, {}});
        graph.work();
        graph.sources.prometheus.answersAtOnce = true;
        QVERIFY(!graph.request());
        QCOMPARE(graph.panel()["view"]["state"].string(), "done");
    }

    void aFullCacheRefusesValuesUntilOthersExpire()
    {
        ExpiringCache<int> cache(10'000);
        const auto put = [&](const char *key, Millis until) { cache.put(key, std::make_shared<int>(), 6'000, TimePoint(until)); };
        put("first", 1s);
        put("second", 2s);
        QVERIFY(cache.find("first", {}) && !cache.find("second", {}));
        cache.removeExpired(TimePoint(1s));
        put("second", 2s);
        QVERIFY(cache.find("second", TimePoint(1s)));
    }
};

QTEST_GUILESS_MAIN(tst_ViewCache)
#include "tst_viewcache.moc"
