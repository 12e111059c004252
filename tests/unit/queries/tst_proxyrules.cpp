#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/proxyrules.h"
#include "support/jsontext.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_ProxyRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void checkProxyCall_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<QByteArray>("call");
        QTest::addColumn<bool>("passes");
        const auto row = [](const char *type, const char *call, bool passes) { QTest::addRow("%s %s", type, call) << QByteArray(type) << QByteArray(call) << passes; };
        row("prometheus", "GET api/v1/admin/tsdb", true);
        row("prometheus", "POST api/v1/query", true);
        row("prometheus", "POST api/v1/query/", true);
        row("prometheus", "POST api/v1/query_range", true);
        row("prometheus", "POST api/v1/admin/tsdb/delete_series", false);
        row("prometheus", "POST api/v1/query/../admin", false);
        row("prometheus", "PUT api/v1/query", false);
        row("prometheus", "DELETE api/v1/series", false);
        row("prometheus", "DELETE api/v1/rules/x", true);
        row("loki", "POST loki/api/v1/push", true);
        row("loki", "DELETE x", false);
        row("elasticsearch", "POST index/_msearch", true);
        row("elasticsearch", "POST index/_delete_by_query", false);
        row("victoriametrics-metrics-datasource", "POST api/v1/import", false);
        row("grafana-amazonprometheus-datasource", "DELETE api/v1/series", false);
        row("prometheus", "POST api/v1/query%0A", false);
        row("other", "DELETE anything", true);
        row("other", "GET a/../b", false);
        row("other", "GET a/%2e%2e/b", false);
        row("other", "GET a/%2E%2e%2fb", false);
        row("other", "GET a/%252e%252e/b", false);
        row("other", "GET a\\..\\b", false);
        row("other", "GET ..", false);
        row("other", "GET a%00b", false);
        row("other", "GET a..b/c...d", true);
    }
    void checkProxyCall()
    {
        QFETCH(QByteArray, type);
        QFETCH(QByteArray, call);
        QFETCH(bool, passes);
        const qsizetype space = call.indexOf(' ');
        QCOMPARE(mdash::checkProxyCall(type.toStdString(), call.left(space).toStdString(), call.mid(space + 1).toStdString(), OrgRole::Editor).has_value(), passes);
    }

    void checkProxyCall_letsViewersOnlyRead_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<QByteArray>("call");
        QTest::addColumn<bool>("passes");
        const auto row = [](const char *type, const char *call, bool passes) { QTest::addRow("%s %s", type, call) << QByteArray(type) << QByteArray(call) << passes; };
        row("prometheus", "GET api/v1/rules", true);
        row("prometheus", "POST api/v1/query_range", true);
        row("prometheus", "POST /api/v1/query", true);
        row("prometheus", "POST rules/namespace", false);
        row("prometheus", "DELETE config/v1/rules/namespace", false);
        row("prometheus", "GET //ingester/shutdown", false);
        row("loki", "GET loki/api/v1/labels", true);
        row("loki", "POST loki/api/v1/query_range", true);
        row("loki", "POST loki/api/v1/push", false);
        row("loki", "POST loki/api/v1/delete", false);
        row("loki", "POST flush", false);
        row("loki", "GET ingester/shutdown", false);
        row("influxdb", "POST api/v2/query", true);
        row("influxdb", "POST write", false);
        row("elasticsearch", "POST index/_msearch", true);
        row("opensearch", "POST logs/_search", true);
        row("opensearch", "POST logs/_doc/_search", false);
        row("graphite", "POST render", true);
        row("graphite", "POST tags/findSeries", true);
        row("graphite", "POST tags/delSeries", false);
        row("alertmanager", "POST api/v2/silences", false);
        row("other", "POST search", true);
        row("other", "DELETE anything", false);
    }
    void checkProxyCall_letsViewersOnlyRead()
    {
        QFETCH(QByteArray, type);
        QFETCH(QByteArray, call);
        QFETCH(bool, passes);
        const qsizetype space = call.indexOf(' ');
        QCOMPARE(mdash::checkProxyCall(type.toStdString(), call.left(space).toStdString(), call.mid(space + 1).toStdString(), OrgRole::Viewer).has_value(), passes);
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
