#include "features/datasources/datasources/settingwarnings.h"

#include "api/bodyreader.h"
#include "base/commontexts.h"
#include "base/queryinterval.h"
#include "base/utf8.h"
#include "features/datasources/datasources/sigv4settings.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

enum class SettingForm { Any, Text, Switch, Count, Interval, Choice };

struct KnownSettings
{
    const char *families; // this and names are space-separated; "*" means all families
    const char *names;
    SettingForm form;
    const char *choices = "";
};

constexpr KnownSettings knownSettings[] = {
    {"*", "timeout", SettingForm::Count},
    {"*", "timeInterval", SettingForm::Interval},
    {"*", "tlsSkipVerify tlsAuth tlsAuthWithCACert allowAsRecordingRulesTarget writeAlertsSeries", SettingForm::Switch},
    {"prometheus loki influxdb graphite elasticsearch alertmanager", "serverName", SettingForm::Text},
    {"prometheus loki influxdb graphite elasticsearch alertmanager", "oauthPassThru", SettingForm::Switch},
    {"prometheus elasticsearch alertmanager", "sigV4Auth", SettingForm::Switch},
    {"prometheus elasticsearch alertmanager", "sigV4AuthType sigV4Region sigV4AssumeRoleArn", SettingForm::Text},
    {"alertmanager", "implementation", SettingForm::Choice, "prometheus mimir cortex"},
    {"alertmanager", "handleGrafanaManagedAlerts", SettingForm::Switch},
    {"prometheus", "customQueryParameters prometheusType", SettingForm::Text},
    {"prometheus", "httpMethod", SettingForm::Choice, "GET POST"},
    {"loki", "maxLines", SettingForm::Count},
    {"influxdb", "dbName organization defaultBucket", SettingForm::Text},
    {"influxdb", "version", SettingForm::Choice, "InfluxQL Flux"},
    {"influxdb", "httpMode", SettingForm::Choice, "GET POST"},
    {"elasticsearch", "index database timeField logMessageField logLevelField", SettingForm::Text},
    {"elasticsearch", "interval", SettingForm::Choice, "Hourly Daily Weekly Monthly Yearly none"},
    {"elasticsearch", "apiKeyAuth serverless", SettingForm::Switch},
    {"postgres mysql", "database", SettingForm::Text},
    {"postgres mysql", "rowLimit maxOpenConns", SettingForm::Count},
    {"postgres mysql", "allowWrites", SettingForm::Switch},
    {"postgres", "timescaledb", SettingForm::Switch},
    {"postgres", "sslmode sslRootCertFile sslCertFile sslKeyFile", SettingForm::Text},
    {"mysql", "timezone", SettingForm::Text},
    {"mysql", "allowCleartextPasswords", SettingForm::Switch},
    // These settings are for Grafana's editors, links, caches and connection pools. They do not affect results.
    {"*", "manageAlerts alertmanagerUid pdcInjected", SettingForm::Any},
    {"prometheus",
     "prometheusVersion cacheLevel defaultEditor disableMetricsLookup disableRecordingRules exemplarTraceIdDestinations "
     "incrementalQuerying incrementalQueryOverlapWindow codeModeMetricNamesSuggestionLimit seriesEndpoint seriesLimit",
     SettingForm::Any},
    {"loki", "derivedFields predefinedOperations", SettingForm::Any},
    {"influxdb", "product showTagTime", SettingForm::Any},
    {"graphite", "graphiteVersion graphiteType rollupIndicatorEnabled importConfiguration", SettingForm::Any},
    {"elasticsearch", "esVersion version versionLabel flavor xpack pplEnabled dataLinks defaultQueryMode maxConcurrentShardRequests",
     SettingForm::Any},
    {"postgres mysql", "maxIdleConns maxIdleConnsAuto connMaxLifetime", SettingForm::Any},
    {"postgres", "postgresVersion tlsConfigurationMethod", SettingForm::Any},
};

QStringList wordsOfSetting(const char *text)
{
    return QString::fromLatin1(text).split(u' ');
}

/// Types with the same settings form a family. Empty for types whose settings are not checked.
QString settingsFamilyOf(const QString &type)
{
    static const std::map<QString, QString> aliases{{u"victoriametrics-metrics-datasource"_s, u"prometheus"_s},
                                                    {u"opensearch"_s, u"elasticsearch"_s},
                                                    {u"grafana-opensearch-datasource"_s, u"elasticsearch"_s},
                                                    {u"grafana-postgresql-datasource"_s, u"postgres"_s},
                                                    {u"mariadb"_s, u"mysql"_s},
                                                    {u"grafana-mysql-datasource"_s, u"mysql"_s}};
    if (const auto alias = aliases.find(type); alias != aliases.end())
        return alias->second;
    return wordsOfSetting("prometheus loki influxdb graphite elasticsearch postgres mysql alertmanager").contains(type) ? type : QString();
}

const KnownSettings *knownSetting(const QString &family, const QString &name)
{
    const auto found = std::ranges::find_if(knownSettings, [&](const KnownSettings &each) {
        return (*each.families == '*' || wordsOfSetting(each.families).contains(family)) && wordsOfSetting(each.names).contains(name);
    });
    return found == std::end(knownSettings) ? nullptr : &*found;
}

bool isSettingOff(const JsonValue &value)
{
    const bool isContainer = value.isArray() || value.isObject();
    return value.isNull() || (isContainer && value.size() == 0) || (value.isString() && value.string().empty()) ||
           (value.isBool() && !value.boolean());
}

/// Describes the expected form of @p value. Empty if the value is valid.
UserText expectationOfSetting(const KnownSettings &known, const JsonValue &value)
{
    switch (known.form) {
    case SettingForm::Any: break;
    case SettingForm::Text: return value.isString() ? UserText() : userText("expected.string", u"a string"_s);
    case SettingForm::Switch: return asBoolean(value) ? UserText() : userText("expected.boolean", u"true or false"_s);
    case SettingForm::Count: return asNumber(value).value_or(-1) >= 0 ? UserText() : userText("expected.number", u"a number"_s);
    case SettingForm::Interval:
        return parseMinInterval(value.string()) || value.string() == "0s" ? UserText()
                                                                          : userText("expected.duration15s", u"a duration such as 15s"_s);
    case SettingForm::Choice:
        if (const QStringList choices = wordsOfSetting(known.choices); !choices.contains(value.text(), Qt::CaseInsensitive))
            return userText("expected.oneOf", u"one of %1"_s, choices.join(u", "_s));
        break;
    }
    return {};
}

} // namespace

UserTextList settingWarningsOf(const QString &type, std::string_view jsonData)
{
    constexpr qsizetype maxWarnings = 50, maxNameLength = 100;
    const QString family = settingsFamilyOf(type);
    const auto document = JsonDocument::parse(jsonData);
    if (family.isEmpty() || !document)
        return {};
    UserTextList warnings;
    if (!sigV4ServiceOf(type.toStdString(), document->root()).empty()) {
        if (const UserText problem = sigV4ProblemOf(document->root()); !problem.isEmpty())
            warnings.append(problem);
    }
    for (const auto &[key, value] : document->root().members()) {
        if (isSettingOff(value) || key.starts_with("httpHeaderName") || warnings.size() == maxWarnings)
            continue;
        const QString name = fromUtf8(key).left(maxNameLength);
        if (const KnownSettings *known = knownSetting(family, name); !known)
            warnings.append(userText("datasources.unsupportedSetting", u"jsonData.%1 is not supported and has no effect"_s, name));
        else if (const UserText expected = expectationOfSetting(*known, value); !expected.isEmpty())
            warnings.append(withLabel(u"jsonData.%1"_s.arg(name),
                                      userText("validation.expectedGot", u"expected %1, got %2"_s, expected, shownValue(key, value))));
    }
    return warnings;
}

bool isSupportedSourceType(const QString &type)
{
    return !settingsFamilyOf(type).isEmpty() ||
           wordsOfSetting("testdata grafana-testdata-datasource datasource grafana metrics-dashboard-self").contains(type);
}

} // namespace mdash
