#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/proxyrules.h"
#include "panels/sourcetypes/sourcetype.h"
#include "support/jsontext.h"

#include <QTest>

#include <map>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

/// The least that a call needs. Each level also passes what the ones before it do.
enum class Needs { Viewer, Editor, AllowWrites, NoOne };

struct Call
{
    std::string type, line, body{}, contentType{}, index{};
};

Needs needsOf(const Call &call)
{
    static const std::map<std::string, Method> methods{
        {"GET", Method::Get}, {"POST", Method::Post}, {"PUT", Method::Put}, {"PATCH", Method::Patch}, {"DELETE", Method::Delete}};
    const std::size_t space = call.line.find(' '), mark = std::min(call.line.find('?'), call.line.size());
    Request request{.method = methods.at(call.line.substr(0, space)),
                    .rawQuery = call.line.substr(std::min(mark + 1, call.line.size())),
                    .headers = {{"content-type", call.contentType}},
                    .body = call.body};
    const auto passes = [&](OrgRole role, bool allowsWrites) {
        DataSourceSettings source;
        source.type = call.type;
        JsonWriter(source.jsonData.erase()).beginObject().member("allowWrites", allowsWrites).member("index", call.index).endObject();
        return checkProxyCall(source, request, call.line.substr(space + 1, mark - space - 1), role).has_value();
    };
    if (passes(OrgRole::Viewer, true))
        return Needs::Viewer;
    if (passes(OrgRole::Editor, false))
        return Needs::Editor;
    return passes(OrgRole::Admin, true) ? Needs::AllowWrites : Needs::NoOne;
}

void addCall(Needs needs, const Call &call)
{
    const std::string name = call.type + ' ' + call.index + ' ' + call.line + ' ' + call.contentType + ' ' + call.body;
    QTest::newRow(name.c_str()) << call << static_cast<int>(needs);
}

void addCalls(const char *type, Needs needs, std::initializer_list<const char *> lines)
{
    for (const char *line : lines)
        addCall(needs, {type, line});
}

void addCallColumns()
{
    QTest::addColumn<Call>("call");
    QTest::addColumn<int>("needs");
}

void compareNeeds()
{
    QFETCH(Call, call);
    QFETCH(int, needs);
    QCOMPARE(static_cast<int>(needsOf(call)), needs);
}

} // namespace

class tst_ProxyRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void checkProxyCall_letsViewersReadAndEditorsChangeRules_data()
    {
        using enum Needs;
        addCallColumns();
        addCalls("prometheus", Viewer,
                 {"GET api/v1/rules", "GET api/v1/query", "POST /api/v1/query/", "POST api/v1/query_range", "GET api/v1/label/a%2Fb/values",
                  "GET api/v1/metadata", "GET api/v1/status/buildinfo", "GET prometheus/api/v1/series", "GET config/v1/rules/team"});
        addCalls("prometheus", Editor,
                 {"GET api/v1/status/config", "GET config", "POST rules/team", "DELETE config/v1/rules/team", "DELETE api/v1/rules/x"});
        addCalls("prometheus", AllowWrites,
                 {"POST api/v1/admin/tsdb/delete_series", "GET api/v1/admin/tsdb/delete_series", "PUT api/v1/query", "DELETE api/v1/series",
                  "GET prometheus/api//v1/admin/tsdb/delete_series", "GET //ingester/shutdown", "GET graphite/tags/delSeries",
                  "POST api/v1/query%0A", "POST -/quit"});
        addCall(AllowWrites, {"victoriametrics-metrics-datasource", "GET api/v1/import/prometheus", "up 1"});
        addCalls("victoriametrics-datasource", AllowWrites, {"POST api/v1/import"});
        addCalls("some-prometheus-plugin", AllowWrites, {"POST api/v1/write"});
        addCalls("loki", Viewer,
                 {"GET loki/api/v1/labels", "GET loki/api/v1/label/job/values", "POST loki/api/v1/query_range",
                  "GET loki/api/v1/index/stats", "GET loki/api/v1/detected_fields", "GET prometheus/api/v1/rules"});
        addCalls("loki", Editor, {"GET config", "POST loki/api/v1/rules/team"});
        addCalls("loki", AllowWrites, {"POST loki/api/v1/push", "POST loki/api/v1/delete", "GET flush", "DELETE x"});
        addCalls("elasticsearch", Viewer, {"GET ", "POST index/_msearch", "GET logs-*/_mapping", "GET _field_caps"});
        addCalls("opensearch", Viewer, {"POST logs/_search", "POST _plugins/_ppl"});
        addCalls("opensearch", Editor, {"GET _security/user", "GET _cluster/settings", "GET logs/_doc/_mapping"});
        addCalls("opensearch", AllowWrites, {"POST logs/_doc/_search", "POST logs/_delete_by_query", "DELETE logs", "POST logs/_mapping"});
        addCalls("graphite", Viewer,
                 {"POST render", "GET metrics/find", "POST tags/findSeries", "GET tags/autoComplete/tags", "GET functions"});
        addCalls("graphite", AllowWrites, {"POST tags/delSeries", "POST events", "GET dashboard/delete/x", "POST whitelist/add"});
        addCalls("alertmanager", Viewer, {"GET api/v2/alerts/groups", "GET alertmanager/api/v2/silence/0f-1"});
        addCalls("alertmanager", Editor,
                 {"GET api/v2/status", "GET api/v1/alerts", "POST api/v2/silences", "DELETE alertmanager/api/v2/silence/0f-1"});
        addCalls("alertmanager", AllowWrites, {"POST -/reload"});
        addCalls("jaeger", Viewer, {"GET api/services/shop/operations", "GET api/v3/traces/4bf9"});
        addCalls("jaeger", AllowWrites, {"POST api/archive/4bf9"});
        addCalls("tempo", Viewer, {"GET api/v2/traces/4bf9", "GET api/search", "GET api/v2/search/tag/.service.name/values"});
        addCalls("tempo", Viewer, {"POST api/v2/traces/diff"});
        addCalls("tempo", Editor, {"GET status/config"});
        addCalls("tempo", AllowWrites, {"GET shutdown", "POST api/overrides"});
        addCalls("victoriametrics-logs-datasource", Viewer, {"POST select/logsql/query"});
        addCalls("victoriametrics-logs-datasource", AllowWrites, {"POST insert/jsonline", "GET delete/run_task"});
        addCalls("influxdb", Viewer, {"GET ping"});
        addCalls("influxdb", Editor, {"GET api/v2/authorizations", "GET debug/vars"});
        addCalls("influxdb", AllowWrites, {"POST write", "POST api/v2/write", "POST api/v2/delete", "DELETE api/v2/buckets/1"});
        for (const char *type : {"other", "yesoreyeram-infinity-datasource"}) {
            addCalls(type, Viewer, {"GET anything", "GET a..b/c...d"});
            addCalls(type, Editor, {"POST search"});
            addCalls(type, AllowWrites, {"DELETE anything", "PUT anything", "PATCH anything"});
        }
        for (const char *type : {"postgres", "grafana-clickhouse-datasource", "cloudwatch"})
            addCalls(type, NoOne, {"GET x"});
        addCalls("other", NoOne,
                 {"GET a/../b", "GET a/%2e%2e/b", "GET a/%2E%2e%2fb", "GET a/%252e%252e/b", "GET a\\..\\b", "GET ..", "GET a%00b"});
    }
    void checkProxyCall_letsViewersReadAndEditorsChangeRules() { compareNeeds(); }

    void checkProxyCall_findsInfluxWritesWhereverTheServerDoes_data()
    {
        using enum Needs;
        addCallColumns();
        addCalls("influxdb", Viewer, {"GET query?q=SHOW+SERIES", "GET query?q=SHOW+SERIES;SHOW+DATABASES&db=drop"});
        addCalls("influxdb", AllowWrites,
                 {"GET query?q=DROP+DATABASE+d", "GET %71uery/?%71=DROP+DATABASE+d", "POST query?q=SHOW+SERIES&q=DELETE+FROM+m",
                  "GET query?db=d;q=DROP+DATABASE+d", "GET gateway/query?q=DROP+DATABASE+d"});
        for (const char *type : {"InfluxDB", "grafana-influxdb-flux-datasource"})
            addCalls(type, AllowWrites, {"GET query?q=DROP+DATABASE+d"});
        for (const char *form : {"", "application/x-www-form-urlencoded; charset=utf-8"}) {
            addCall(Viewer, {"influxdb", "POST query", "db=d&q=SHOW+SERIES", form});
            addCall(AllowWrites, {"influxdb", "POST query?q=SHOW+SERIES", "q=DROP+DATABASE+d", form});
        }
        addCall(Viewer, {"influxdb", "POST query", "SHOW SERIES", "application/vnd.influxql"});
        addCall(AllowWrites, {"influxdb", "POST query", "DELETE FROM m", "application/vnd.influxql"});
        addCall(AllowWrites, {"influxdb", "POST query", "SHOW SERIES /*\r\n--b\r\n…*/", "multipart/form-data; boundary=b"});

        const auto flux = [](Needs needs, const char *body, const char *type = "application/json") {
            addCall(needs, {"influxdb", "POST api/v2/query", jsonText(body), type});
        };
        flux(Viewer, "buckets()", "application/vnd.flux");
        flux(Viewer, "{'query':'buckets()','type':'flux','dialect':{'header':true},'ast':null}");
        flux(Viewer, "{'query':'buckets()','extern':{'imports':[],'body':[{'type':'OptionStatement'}]}}");
        flux(AllowWrites, "buckets() |> to()", "application/vnd.flux");
        flux(AllowWrites, "{'query':'buckets()','Query':'buckets() |> to()'}");
        flux(AllowWrites, "{'query':'buckets() |> \\u0074o()'} and more");
        flux(AllowWrites, "{'query':'buckets()','now':'${buckets() |> to()}'}", "application/vnd.flux");
        flux(AllowWrites, "{'query':'w()','extern':{'body':[{'init':{'name':'to'}}]}}");
        flux(AllowWrites, "{'query':'w()','extern':{'Imports':[{}]}}");
        flux(AllowWrites, "{'query':'DROP DATABASE d','type':'influxql'}");
        flux(AllowWrites, "{'ast':{}}");
        flux(AllowWrites, "{'spec':{}}");
    }
    void checkProxyCall_findsInfluxWritesWhereverTheServerDoes() { compareNeeds(); }

    void checkProxyCall_keepsViewersToTheIndicesOfTheDataSource_data()
    {
        using enum Needs;
        addCallColumns();
        const auto row = [](Needs needs, const char *line, const char *body = "", const char *index = "logs-*,audit") {
            addCall(needs, {"elasticsearch", line, jsonText(body), "", index});
        };
        row(Viewer, "GET ");
        row(Viewer, "GET logs-*,audit/_mapping");
        row(Viewer, "POST logs-2024.*/_search", "{'query':{'term':{'index':'a field of that name'}}}");
        row(Viewer, "POST _msearch?max_concurrent_shard_requests=5", "{'index':['logs-1','audit']}\n{}\n{'index':'logs-2'}\n{}\n");
        row(Viewer, "POST audit/_msearch", "{}\n{}\n");
        row(Viewer, "GET logs-*,-logs-hr/_search", "", "logs-*,-logs-hr");
        row(Editor, "GET audit%2F,salaries/_search?ignore_unavailable=true");
        row(AllowWrites, "POST logs-new/type%2F_search");
        row(Editor, "GET logs-h*/_search", "", "logs-*,-logs-hr");
        for (const char *line :
             {"GET salaries/_search", "GET audit,salaries/_search", "GET */_search", "GET _all/_mapping", "GET _search",
              "GET logs-cluster:salaries/_search", "GET audit/_search?a=1;source={}", "POST audit/_search/template", "POST _plugins/_ppl"})
            row(Editor, line);
        for (const char *body : {"{}\n{}\n", "{'index':[]}\n{}\n", "{'index':'audit','indices':'salaries'}\n{}\n",
                                 "{'index':'audit'}\n{}\n{'index':'salaries'}\n{}\n", "\n{'index':'audit'}\n"})
            row(Editor, "POST _msearch", body);
        row(Editor, "POST audit/_msearch", "{'index':'salaries'}\n{}\n");
        row(Editor, "POST audit/_mget", "{'docs':[{'_index':'salaries','_id':'1'}]}");
        row(Editor, "POST audit/_search", "{'query':{'terms':{'user':{'index':'salaries','id':'1','path':'user'}}}}");
        row(Editor, "POST audit/_search", "{'runtime_mappings':{'pay':{'type':'lookup','target_index':'salaries'}}}");
        row(Editor, "POST audit/_search", "{'query':{'wrapper':{'query':'e30='}}}");
    }
    void checkProxyCall_keepsViewersToTheIndicesOfTheDataSource() { compareNeeds(); }

    void everyTypeWithAnApiOfItsOwnListsItsReads()
    {
        for (const SourceType &type : sourceTypes()) {
            const bool asksAnyServer = type.language == QueryLanguage::HttpRequest;
            if (type.connection == SourceConnection::Http && !asksAnyServer)
                QVERIFY2(type.proxy.reads && type.proxy.reads->isValid(), type.id.c_str());
        }
    }

    void resourcePath_followsTheDescriptor()
    {
        QCOMPARE(resourcePath("loki", "/label/a%20b/values"), "loki/api/v1/label/a%20b/values");
        QCOMPARE(resourcePath("loki", "loki/api/v1/labels"), "loki/api/v1/labels");
        QCOMPARE(resourcePath("prometheus", "version-detect"), "api/v1/status/buildinfo");
        QVERIFY(forwardsResources("graphite") && !forwardsResources("influxdb"));
    }

    void returnedHeaders_tellABalancerNothing()
    {
        QCOMPARE(returnedHeaders({{"x-accel-redirect", "/private/file"}, {"x-sendfile", "/etc/passwd"}, {"etag", "1"}}).size(), std::size_t(2)); // ETag, CSP
    }

    void requestTo_joinsAddresses_data()
    {
        QTest::addColumn<QByteArray>("base");
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QByteArray>("query");
        QTest::addColumn<QByteArray>("url");
        QTest::newRow("plain") << "http://h:9090"_ba << "api/v1/query"_ba << "a=1"_ba << "http://h:9090/api/v1/query?a=1"_ba;
        QTest::newRow("slashes") << "http://h/base//"_ba << "/x"_ba << ""_ba << "http://h/base/x"_ba;
        QTest::newRow("own query") << "https://h/base?tenant=1"_ba << "x"_ba << "a=1"_ba << "https://h/base/x?tenant=1&a=1"_ba;
        QTest::newRow("fragment") << "http://h/#top"_ba << "x"_ba << ""_ba << "http://h/x"_ba;
        QTest::newRow("no scheme") << "localhost:9090"_ba << "x"_ba << ""_ba << "http://localhost:9090/x"_ba;
        QTest::newRow("no path") << "http://h"_ba << ""_ba << ""_ba << "http://h"_ba;
    }
    void requestTo_joinsAddresses()
    {
        QFETCH(QByteArray, base);
        QFETCH(QByteArray, path);
        QFETCH(QByteArray, query);
        QFETCH(QByteArray, url);
        DataSourceSettings source;
        source.url = base.toStdString();
        const auto request = requestTo(source, path.toStdString(), query.toStdString());
        QVERIFY(request);
        QCOMPARE(QByteArray::fromStdString(request->url), url);
    }

    void requestTo_takesSettings()
    {
        DataSourceSettings source;
        source.url = "https://h";
        source.jsonData = jsonText("{'timeout':'5','tlsSkipVerify':true,'serverName':'prom.example','tlsAuth':true,'tlsAuthWithCACert':true}");
        source.secureJsonData = {{"tlsCACert", Secret("ca"_ba)}, {"tlsClientCert", Secret("cert"_ba)}, {"tlsClientKey", Secret("key"_ba)}};
        const auto request = requestTo(source, "x");
        QCOMPARE(request->timeout->count(), 5000);
        QVERIFY(request->tlsSkipVerify);
        QCOMPARE(request->tlsServerName, std::string("prom.example"));
        QCOMPARE(request->tlsCaCert.reveal(), "ca"_ba);
        QCOMPARE(request->tlsClientKey.reveal(), "key"_ba);
        source.jsonData = jsonText("{'timeout':100000}");
        QCOMPARE(requestTo(source, "x")->timeout->count(), 300'000);
        QVERIFY(requestTo(source, "x")->tlsCaCert.isEmpty());
    }

    void addedParameters_ofInflux()
    {
        DataSourceSettings source;
        source.type = "influxdb";
        source.database = "my db";
        source.user = "u&x";
        source.secureJsonData = {{"password", Secret("p=1"_ba)}};
        QCOMPARE(addedParameters(source), std::string("db=my%20db"));
        source.type = "prometheus";
        QVERIFY(addedParameters(source).empty());
    }
};

QTEST_APPLESS_MAIN(tst_ProxyRules)
#include "tst_proxyrules.moc"
