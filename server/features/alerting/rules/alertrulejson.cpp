#include "features/alerting/rules/alertrulejson.h"

#include "api/jsonmembers.h"
#include "base/duration.h"
#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/rules/alertruledefinition.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::string_view expressionSource = "__expr__";

AlertQuery readAlertQuery(const JsonValue &object, BodyReader &body, std::string_view name, const QString &place)
{
    BodyReader reader(object, place);
    AlertQuery query;
    query.refId = reader.requiredText("refId").toStdString();
    query.queryType = reader.text("queryType").toStdString();
    query.datasourceUid = reader.requiredText("datasourceUid").toStdString();
    if (query.datasourceUid == "-100") // what old exports call it
        query.datasourceUid = expressionSource;
    const JsonValue range = reader.object("relativeTimeRange"), model = reader.requiredObject("model");
    query.from = std::chrono::seconds(range.member("from").integer());
    query.to = std::chrono::seconds(range.member("to").integer());
    if (query.to.count() < 0 || query.from < query.to)
        reader.note("relativeTimeRange",
                    u"expected seconds before the evaluation with from ≥ to ≥ 0, got %1"_s.arg(fromUtf8(range.json())));
    if (!reader.problem().isEmpty()) {
        body.note(name, reader.problem());
        return query;
    }
    std::vector<std::pair<std::string, std::string>> filled;
    if (model["refId"].string() != query.refId)
        JsonWriter(filled.emplace_back("refId", std::string()).second).value(query.refId);
    for (const auto &[member, value] : {std::pair("intervalMs", "1000"), std::pair("maxDataPoints", "43200")}) {
        if (!(model[member].number() > 0))
            filled.emplace_back(member, value);
    }
    query.model = withMembersOfObject(model.json(), filled);
    return query;
}

Millis readDuration(BodyReader &body, std::string_view name)
{
    const QString text = body.text(name);
    const auto duration = text.isEmpty() ? Result<Millis>(Millis(0)) : parseDuration(text.toStdString());
    if (!duration)
        body.refuse(name, u"a duration such as 5m"_s);
    return duration.value_or(Millis(0));
}

template<class State>
State readState(BodyReader &body, std::string_view name, std::optional<State> (*stateOf)(std::string_view), const QString &expected)
{
    const auto state = stateOf(body.text(name).toStdString());
    if (!state)
        body.refuse(name, expected);
    return state.value_or(State{});
}

/// Members that both APIs know alike but name in their own way.
struct RuleNames
{
    std::string_view noData, execErr, isPaused;
};

void readCommon(BodyReader &body, AlertRule &rule, const RuleNames &names)
{
    rule.uid = body.text("uid");
    rule.title = body.text("title").trimmed();
    rule.condition = body.text("condition").toStdString();
    rule.data = readQueries(body, "data");
    rule.noDataState = readState(body, names.noData, noDataStateOf, u"one of NoData, Alerting, OK, KeepLast"_s);
    rule.execErrState = readState(body, names.execErr, execErrStateOf, u"one of Error, Alerting, OK, KeepLast"_s);
    rule.isPaused = body.boolean(names.isPaused);
    if (rule.condition.empty())
        rule.condition = body.object("record")["from"].string();
    rule.otherSettings.clear();
    JsonWriter others(rule.otherSettings);
    others.beginObject();
    for (const std::string_view name :
         {"notification_settings", "notification_routes", "missing_series_evals_to_resolve", "alert_name", "record", "metadata"}) {
        if (const JsonValue value = body.value(name); !value.isNull())
            others.rawMember(name, value.json());
    }
    others.endObject();
}

void readLink(AlertRule &rule)
{
    const auto dashboard = rule.annotations.find("__dashboardUid__"), panel = rule.annotations.find("__panelId__");
    if (dashboard != rule.annotations.end())
        rule.dashboardUid = QString::fromStdString(dashboard->second);
    if (panel != rule.annotations.end())
        rule.panelId = QString::fromStdString(panel->second).toLongLong();
}

void writeOthers(JsonWriter &json, const AlertRule &rule)
{
    const auto others = JsonDocument::parse(rule.otherSettings);
    for (const JsonMember &each : others ? others->root().members() : std::vector<JsonMember>())
        json.rawMember(each.key, each.value.json());
}

void writeFilledLabels(JsonWriter &json, std::string_view name, const Labels &labels)
{
    if (labels.empty())
        return;
    json.key(name);
    writeLabels(json, labels);
}

AlertRule readRulerRule(const JsonValue &object, const QString &place, QString &problem)
{
    BodyReader body(object, place);
    AlertRule rule;
    rule.pendingFor = readDuration(body, "for");
    rule.keepFiringFor = readDuration(body, "keep_firing_for");
    rule.labels = readLabels(body, "labels");
    rule.annotations = readLabels(body, "annotations");
    readLink(rule);
    BodyReader definition(body.requiredObject("grafana_alert"), place + u".grafana_alert"_s);
    readCommon(definition, rule, {"no_data_state", "exec_err_state", "is_paused"});
    if (problem.isEmpty())
        problem = body.problem().isEmpty() ? definition.problem() : body.problem();
    return rule;
}

} // namespace

void writeQueries(JsonWriter &json, const std::vector<AlertQuery> &queries)
{
    json.beginArray();
    for (const AlertQuery &query : queries) {
        json.beginObject().member("refId", query.refId).member("queryType", query.queryType).key("relativeTimeRange").beginObject();
        json.member("from", static_cast<qint64>(query.from.count())).member("to", static_cast<qint64>(query.to.count())).endObject();
        json.member("datasourceUid", query.datasourceUid).rawMember("model", query.model).endObject();
    }
    json.endArray();
}

std::vector<AlertQuery> readQueries(BodyReader &body, std::string_view name)
{
    std::vector<AlertQuery> queries;
    const auto elements = body.elements(name);
    for (std::size_t i = 0; i < elements.size(); ++i)
        queries.push_back(readAlertQuery(elements[i], body, name, u"[%1]"_s.arg(i)));
    return queries;
}

Labels readLabels(BodyReader &body, std::string_view name)
{
    Labels labels;
    for (const JsonMember &each : body.object(name).members()) {
        if (each.key.empty() && each.value.isString() && each.value.string().empty())
            continue; // Grafana's form stores its empty row
        const bool isScalar = each.value.isString() || each.value.isNumber() || each.value.isBool(); // files often have numbers
        if (each.key.empty() || !isScalar)
            body.refuse(name, u"names with texts"_s);
        labels[std::string(each.key)] = each.value.isString() ? std::string(each.value.string()) : each.value.json();
    }
    return labels;
}

void writeProvisionedRule(JsonWriter &json, const AlertRule &rule)
{
    json.beginObject().member("id", rule.id).member("uid", rule.uid).member("orgID", rule.orgId.value).member("folderUID", rule.folderUid);
    json.member("ruleGroup", rule.group).member("title", rule.title).member("condition", rule.condition).key("data");
    writeQueries(json, rule.data);
    json.member("updated", formatTimestamp(rule.updatedAt)).member("noDataState", nameOf(rule.noDataState));
    json.member("execErrState", nameOf(rule.execErrState)).member("for", formatDuration(rule.pendingFor));
    if (rule.keepFiringFor > Millis(0))
        json.member("keep_firing_for", formatDuration(rule.keepFiringFor));
    writeFilledLabels(json, "annotations", rule.annotations);
    writeFilledLabels(json, "labels", rule.labels);
    writeText(json, "provenance", rule.provenance.toStdString());
    json.member("isPaused", rule.isPaused);
    writeOthers(json, rule);
    json.endObject();
}

Result<AlertRule> readProvisionedRule(const JsonValue &object, const QString &place)
{
    BodyReader body(object, place);
    AlertRule rule;
    rule.folderUid = body.text("folderUID");
    rule.group = body.text("ruleGroup");
    rule.pendingFor = readDuration(body, "for");
    rule.keepFiringFor = readDuration(body, "keep_firing_for");
    rule.labels = readLabels(body, "labels");
    rule.annotations = readLabels(body, "annotations");
    readLink(rule);
    readCommon(body, rule, {"noDataState", "execErrState", "isPaused"});
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, u"invalid alert rule: "_s + body.problem());
    return rule;
}

void writeProvisionedGroup(JsonWriter &json, const AlertRuleGroup &group)
{
    json.beginObject().member("title", group.name).member("folderUid", group.folderUid);
    json.member("interval", static_cast<qint64>(group.interval.count())).key("rules").beginArray();
    for (const AlertRule &rule : group.rules)
        writeProvisionedRule(json, rule);
    json.endArray().endObject();
}

void writeRulerRule(JsonWriter &json, const AlertRule &rule)
{
    json.beginObject().member("expr", "").member("for", formatDuration(rule.pendingFor));
    if (rule.keepFiringFor > Millis(0))
        json.member("keep_firing_for", formatDuration(rule.keepFiringFor));
    writeFilledLabels(json, "labels", rule.labels);
    writeFilledLabels(json, "annotations", rule.annotations);
    json.key("grafana_alert").beginObject().member("id", rule.id).member("orgId", rule.orgId.value).member("title", rule.title);
    json.member("condition", rule.condition).key("data");
    writeQueries(json, rule.data);
    json.member("updated", formatTimestamp(rule.updatedAt)).member("intervalSeconds", static_cast<qint64>(rule.interval.count()));
    json.member("version", rule.version).member("uid", rule.uid).member("namespace_uid", rule.folderUid).member("namespace_id", 0);
    json.member("rule_group", rule.group).member("no_data_state", nameOf(rule.noDataState));
    json.member("exec_err_state", nameOf(rule.execErrState)).member("is_paused", rule.isPaused);
    writeText(json, "provenance", rule.provenance.toStdString());
    writeOthers(json, rule);
    json.endObject().endObject();
}

void writeRulerGroup(JsonWriter &json, const AlertRuleGroup &group)
{
    json.beginObject().member("name", group.name).member("interval", formatDuration(group.interval)).key("rules").beginArray();
    for (const AlertRule &rule : group.rules)
        writeRulerRule(json, rule);
    json.endArray().endObject();
}

Result<AlertRuleGroup> readRulerGroup(const JsonValue &object)
{
    BodyReader body(object);
    AlertRuleGroup group;
    group.name = body.requiredText("name");
    const Millis interval = body.text("interval").isEmpty() ? Millis(60'000) : readDuration(body, "interval");
    if (interval.count() % 1'000 != 0)
        body.refuse("interval", u"whole seconds"_s);
    group.interval = std::chrono::duration_cast<std::chrono::seconds>(interval);
    QString problem;
    const auto rules = body.elements("rules");
    for (std::size_t i = 0; i < rules.size(); ++i)
        group.rules.push_back(readRulerRule(rules[i], u"rules[%1]"_s.arg(i), problem));
    if (!body.problem().isEmpty() || !problem.isEmpty())
        return fail(ErrorCode::InvalidInput, u"failed to update rule group: "_s + (body.problem().isEmpty() ? problem : body.problem()));
    return group;
}

} // namespace mdash
