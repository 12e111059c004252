#include "features/alerting/rules/alertruledefinition.h"

#include "base/asciitext.h"

#include <array>

namespace mdash {
namespace {

constexpr std::array<std::string_view, 4> noDataNames{"NoData", "Alerting", "OK", "KeepLast"};
constexpr std::array<std::string_view, 4> execErrNames{"Error", "Alerting", "OK", "KeepLast"};

template<class State>
std::optional<State> stateNamed(const std::array<std::string_view, 4> &names, std::string_view name)
{
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (lowered(names[i]) == lowered(name))
            return static_cast<State>(i);
    }
    return name.empty() ? std::optional(State{}) : std::nullopt;
}

Labels definedLabels(const JsonValue &object)
{
    Labels labels;
    for (const JsonMember &member : object.members())
        labels.emplace(member.key, member.value.string());
    return labels;
}

void writeQuery(JsonWriter &json, const AlertQuery &query)
{
    json.beginObject().member("refId", query.refId).member("datasourceUid", query.datasourceUid).member("queryType", query.queryType);
    json.member("from", static_cast<qint64>(query.from.count())).member("to", static_cast<qint64>(query.to.count()));
    if (query.hasOldExpressionUid)
        json.member("hasOldExpressionUid", true);
    json.rawMember("model", query.model).endObject();
}

AlertQuery readQuery(const JsonValue &object)
{
    AlertQuery query;
    query.refId = object["refId"].string();
    query.datasourceUid = object["datasourceUid"].string();
    query.queryType = object["queryType"].string();
    query.from = std::chrono::seconds(object["from"].integer());
    query.to = std::chrono::seconds(object["to"].integer());
    query.model = object["model"].json();
    query.hasOldExpressionUid = object["hasOldExpressionUid"].boolean();
    return query;
}

} // namespace

std::string_view nameOf(NoDataState state)
{
    return noDataNames[static_cast<std::size_t>(state)];
}

std::string_view nameOf(ExecErrState state)
{
    return execErrNames[static_cast<std::size_t>(state)];
}

std::optional<NoDataState> noDataStateOf(std::string_view name)
{
    return stateNamed<NoDataState>(noDataNames, name);
}

std::optional<ExecErrState> execErrStateOf(std::string_view name)
{
    return stateNamed<ExecErrState>(execErrNames, name);
}

std::vector<std::string> queriesOfValue(const AlertRule &rule)
{
    std::vector<std::string> refIds;
    for (const AlertQuery &query : rule.data) {
        if (query.datasourceUid != "__expr__")
            refIds.push_back(query.refId);
    }
    return refIds;
}

void writeLabels(JsonWriter &json, const Labels &labels)
{
    json.beginObject();
    for (const auto &[name, value] : labels)
        json.member(name, value);
    json.endObject();
}

Result<JsonDocument> parseWithRules(std::string_view text)
{
    return JsonDocument::parse(text, {.bytes = text.size(), .depth = 2 * JsonLimits().depth});
}

std::string definitionOf(const AlertRule &rule)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("condition", rule.condition).key("data").beginArray();
    for (const AlertQuery &query : rule.data)
        writeQuery(json, query);
    json.endArray().member("forMs", static_cast<qint64>(rule.pendingFor.count()));
    json.member("keepFiringForMs", static_cast<qint64>(rule.keepFiringFor.count()));
    json.member("noDataState", nameOf(rule.noDataState)).member("execErrState", nameOf(rule.execErrState));
    json.key("labels");
    writeLabels(json, rule.labels);
    json.key("annotations");
    writeLabels(json, rule.annotations);
    json.rawMember("other", rule.otherSettings).endObject();
    return text;
}

void readDefinition(std::string_view text, AlertRule &rule)
{
    const auto document = parseWithRules(text);
    if (!document)
        return;
    const JsonValue root = document->root();
    rule.condition = root["condition"].string();
    for (const JsonValue &query : root["data"].elements())
        rule.data.push_back(readQuery(query));
    rule.pendingFor = Millis(root["forMs"].integer());
    rule.keepFiringFor = Millis(root["keepFiringForMs"].integer());
    rule.noDataState = noDataStateOf(root["noDataState"].string()).value_or(NoDataState::NoData);
    rule.execErrState = execErrStateOf(root["execErrState"].string()).value_or(ExecErrState::Error);
    rule.labels = definedLabels(root["labels"]);
    rule.annotations = definedLabels(root["annotations"]);
    if (root["other"].isObject())
        rule.otherSettings = root["other"].json();
}

} // namespace mdash
