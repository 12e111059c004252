#include "base/usertextjson.h"
#include "base/utf8.h"
#include "panels/sourcetypes/sourcetype.h"

namespace mdash {
namespace {

constexpr std::pair<std::string_view, QueryLanguage> sourceLanguageNames[] = {{"promql", QueryLanguage::PromQl},
                                                                              {"logql", QueryLanguage::LogQl},
                                                                              {"influx", QueryLanguage::InfluxQl},
                                                                              {"sql", QueryLanguage::Sql},
                                                                              {"mysql", QueryLanguage::MySql},
                                                                              {"graphite", QueryLanguage::Graphite},
                                                                              {"lucene", QueryLanguage::Lucene},
                                                                              {"chsql", QueryLanguage::ClickHouseSql},
                                                                              {"matchers", QueryLanguage::AlertMatchers},
                                                                              {"logsql", QueryLanguage::LogsQl},
                                                                              {"httprows", QueryLanguage::HttpRequest},
                                                                              {"httpcolumns", QueryLanguage::HttpRequest},
                                                                              {"spansearch", QueryLanguage::SpanSearch},
                                                                              {"traceql", QueryLanguage::TraceQl},
                                                                              {"awsmetrics", QueryLanguage::AwsMetrics},
                                                                              {"staticframe", QueryLanguage::StaticFrame}};
constexpr std::pair<std::string_view, SourceCapability> sourceCapabilityNames[] = {{"queries", SourceCapability::Queries},
                                                                                   {"exemplars", SourceCapability::Exemplars},
                                                                                   {"metricMetadata", SourceCapability::MetricMetadata},
                                                                                   {"remoteWrite", SourceCapability::RemoteWrite},
                                                                                   {"rules", SourceCapability::Rules},
                                                                                   {"alerts", SourceCapability::Alerts},
                                                                                   {"synthetic", SourceCapability::Synthetic},
                                                                                   {"scenarios", SourceCapability::Scenarios},
                                                                                   {"traces", SourceCapability::Traces},
                                                                                   {"billed", SourceCapability::Billed},
                                                                                   {"currentOnly", SourceCapability::CurrentOnly},
                                                                                   {"viewerZone", SourceCapability::ViewerZone},
                                                                                   {"withTemplates", SourceCapability::WithTemplates}};
constexpr std::pair<std::string_view, SourceConnection> sourceConnectionNames[] = {
    {"http", SourceConnection::Http}, {"database", SourceConnection::Database}, {"own", SourceConnection::Own}};
constexpr std::pair<std::string_view, SourceSetting::Form> sourceSettingFormNames[] = {
    {"any", SourceSetting::Form::Any},           {"switch", SourceSetting::Form::Switch}, {"count", SourceSetting::Form::Count},
    {"duration", SourceSetting::Form::Duration}, {"choice", SourceSetting::Form::Choice}, {"list", SourceSetting::Form::List}};

template<class Enum, std::size_t Count>
std::optional<Enum> descriptorEnum(const std::pair<std::string_view, Enum> (&table)[Count], const JsonValue &written)
{
    for (const auto &[name, value] : table) {
        if (name == written.string())
            return value;
    }
    return std::nullopt;
}

/// From one pattern, or a list of alternatives.
std::optional<QRegularExpression> descriptorPattern(const JsonValue &written)
{
    QStringList alternatives;
    for (const JsonValue &one : written.isString() ? std::vector{written} : written.elements())
        alternatives.append(one.text());
    if (alternatives.isEmpty())
        return std::nullopt;
    return QRegularExpression(QRegularExpression::anchoredPattern(alternatives.join(u'|')), QRegularExpression::DotMatchesEverythingOption);
}

SourceProxyRules readProxyRules(const JsonValue &json)
{
    SourceProxyRules rules;
    rules.alsoFor = descriptorPattern(json["alsoFor"]);
    rules.reads = descriptorPattern(json["reads"]);
    rules.readsByPost = descriptorPattern(json["readsByPost"]);
    rules.allowedWrites = descriptorPattern(json["allowedWrites"]);
    rules.databaseParameter = json["databaseParameter"].string();
    if (json["rulesPrefix"].isString())
        rules.rulesPrefix = json["rulesPrefix"].string();
    if (json["resources"].isArray())
        rules.resources.emplace();
    for (const JsonValue &rewrite : json["resources"].elements()) {
        if (const auto pattern = descriptorPattern(rewrite["match"]))
            rules.resources->emplace_back(*pattern, rewrite["path"].text());
    }
    return rules;
}

SourceSetting readSourceSetting(const JsonValue &json)
{
    SourceSetting setting{.key = std::string(json["key"].string()),
                          .form = descriptorEnum(sourceSettingFormNames, json["form"]).value_or(SourceSetting::Form::Text),
                          .container = std::string(json["container"].string("jsonData")),
                          .label = readUserText(json, "label"),
                          .example = json["example"].text(json["start"].text()),
                          .isDatabase = json["isDatabase"].boolean()};
    for (const JsonValue &choice : json["choices"].elements())
        setting.choices.append(choice.text());
    return setting;
}

SourceType readSourceType(const JsonValue &json)
{
    SourceType type;
    type.id = json["id"].string();
    type.family = json["family"].string(type.id);
    type.ids = {type.id};
    for (const JsonValue &alias : json["aliases"].elements())
        type.ids.emplace_back(alias.string());
    type.name = json["name"].text(fromUtf8(type.id));
    type.title = json["title"].text(type.name);
    type.category = json["category"].string();
    type.position = static_cast<int>(json["position"].integer());
    type.language = descriptorEnum(sourceLanguageNames, json["language"]).value_or(QueryLanguage::None);
    for (const JsonValue &name : json["capabilities"].elements()) {
        if (const auto capability = descriptorEnum(sourceCapabilityNames, name))
            type.capabilities.insert(*capability);
    }
    type.connection = descriptorEnum(sourceConnectionNames, json["connection"]).value_or(SourceConnection::None);
    type.isUrlOptional = json["isUrlOptional"].boolean();
    type.urlExample = json["urlExample"].text();
    type.sigV4Service = json["sigV4Service"].string();
    type.queryMember = json["query"]["member"].string();
    type.queryExample = json["query"]["example"].text();
    type.queryPanel = json["query"]["panel"].text();
    for (const JsonValue &setting : json["settings"].elements())
        type.settings.push_back(readSourceSetting(setting));
    for (const JsonValue &key : json["uncheckedSettings"].elements())
        type.settings.push_back({std::string(key.string()), SourceSetting::Form::Any});
    type.proxy = readProxyRules(json["proxy"]);
    return type;
}

} // namespace

std::vector<SourceType> readSourceTypes(const JsonValue &list)
{
    std::vector<SourceType> types;
    for (const JsonValue &type : list.elements())
        types.push_back(readSourceType(type));
    return types;
}

} // namespace mdash
