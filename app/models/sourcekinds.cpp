#include "models/sourcekinds.h"

#include "panels/queries/datasourcelist.h"

#include <QCoreApplication>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct KindTable
{
    Q_DECLARE_TR_FUNCTIONS(SourceKinds)

public:
    using Form = SourceField::Form;
    using Fields = std::vector<SourceField>;

    static Fields fieldsAt(const QString &example, Fields own, const Fields &access)
    {
        own.insert(own.begin(), {"", "url", tr("Address"), Form::Text, {example}});
        own.insert(own.end(), access.begin(), access.end());
        own.push_back({"jsonData", "timeout", tr("Timeout in seconds"), Form::Count});
        return own;
    }

    static Fields withSigV4(Fields access)
    {
        access.insert(access.end(), {{"jsonData", "sigV4Auth", tr("AWS SigV4 authentication"), Form::Switch},
                                     {"jsonData", "sigV4Region", tr("AWS region"), Form::Text, {u"us-east-1"_s}},
                                     {"secureJsonData", "sigV4AccessKey", tr("AWS access key ID")},
                                     {"secureJsonData", "sigV4SecretKey", tr("AWS secret access key")}});
        return access;
    }

    static std::vector<SourceKind> all()
    {
        const Fields http{{"", "basicAuth", tr("Basic authentication"), Form::Switch},
                          {"", "basicAuthUser", tr("Basic auth user")},
                          {"secureJsonData", "basicAuthPassword", tr("Basic auth password")},
                          {"jsonData", "httpHeaderName1", tr("Header name"), Form::Text, {u"Authorization"_s}},
                          {"secureJsonData", "httpHeaderValue1", tr("Header value")},
                          {"jsonData", "oauthPassThru", tr("Forward the user's OAuth identity"), Form::Switch},
                          {"jsonData", "tlsSkipVerify", tr("Skip TLS verification"), Form::Switch}};
        const SourceField step{"jsonData", "timeInterval", tr("Minimum interval"), Form::Text, {u"15s"_s}};
        const SourceField database{"", "database", tr("Database")}, user{"", "user", tr("User")};
        const SourceField secret{"secureJsonData", "password", tr("Password")};
        const Fields influx{{"jsonData", "version", tr("Query language"), Form::Choice, {u"InfluxQL"_s, u"Flux"_s}},
                            database,
                            user,
                            secret,
                            {"jsonData", "organization", tr("Organisation")},
                            {"secureJsonData", "token", tr("Token")}};
        const Fields search{{"jsonData", "index", tr("Indices")},
                            {"jsonData", "timeField", tr("Time field"), Form::Text, {u"@timestamp"_s}}};
        const SourceField tls{"jsonData", "sslmode", tr("TLS mode"), Form::Choice,
                              u"disable prefer require verify-ca verify-full"_s.split(u' ')};
        const SourceField implementation{"jsonData", "implementation", tr("Implementation"), Form::Choice,
                                         u"prometheus mimir cortex"_s.split(u' ')};
        const SourceField alerts{"jsonData", "writeAlertsSeries", tr("Write the ALERTS series"), Form::Switch};
        const Fields aws = withSigV4(http);
        return {
            {u"prometheus"_s, u"Prometheus"_s, "expr", u"up"_s, fieldsAt(u"http://localhost:9090"_s, {step, alerts}, aws)},
            {u"loki"_s, u"Loki"_s, "expr", u"{job=\"node\"}"_s, fieldsAt(u"http://localhost:3100"_s, {}, http)},
            {u"influxdb"_s, u"InfluxDB"_s, "query", u"SHOW MEASUREMENTS"_s, fieldsAt(u"http://localhost:8086"_s, influx, http)},
            {u"postgres"_s, u"PostgreSQL"_s, "rawSql", u"SELECT 1"_s,
             fieldsAt(u"localhost:5432"_s, {database, user, secret, tls, step}, {})},
            {u"mysql"_s, u"MySQL, MariaDB"_s, "rawSql", u"SELECT 1"_s, fieldsAt(u"localhost:3306"_s, {database, user, secret, step}, {})},
            {u"graphite"_s, u"Graphite"_s, "target", u"servers.*.load"_s, fieldsAt(u"http://localhost:8080"_s, {}, http)},
            {u"elasticsearch"_s, u"Elasticsearch"_s, "query", u"*"_s, fieldsAt(u"http://localhost:9200"_s, search, aws)},
            {u"grafana-opensearch-datasource"_s, u"OpenSearch"_s, "query", u"*"_s, fieldsAt(u"http://localhost:9200"_s, search, aws)},
            {u"alertmanager"_s, u"Alertmanager"_s, {}, {}, fieldsAt(u"http://localhost:9093"_s, {implementation}, aws)},
            {u"testdata"_s, u"TestData"_s, "scenarioId", u"random_walk"_s, {}},
        };
    }
};

} // namespace

std::vector<SourceKind> sourceKinds()
{
    return KindTable::all();
}

SourceKind sourceKindOf(const QString &type)
{
    for (const SourceKind &kind : sourceKinds()) {
        if (plainSourceType(kind.type.toStdString()) == plainSourceType(type.toStdString()))
            return kind;
    }
    return {type, type, "expr", {}, KindTable::fieldsAt({}, {}, {})};
}

JsonTree sourceQuery(const ListedSource &source, const QString &text, const char *format)
{
    return JsonTree::object({{"refId", "A"},
                             {"datasource", JsonTree::object({{"uid", source.uid.toStdString()}, {"type", source.type.toStdString()}})},
                             {"rawQuery", true},
                             {sourceKindOf(source.type).queryMember, text.toStdString()},
                             {"format", format}});
}

QString dataSourcePath(const QString &uid)
{
    return u"/api/datasources/uid/"_s + QString::fromLatin1(QUrl::toPercentEncoding(uid));
}

} // namespace mdash::console
