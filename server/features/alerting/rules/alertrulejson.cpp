#include "features/alerting/rules/alertrulejson.h"

#include "api/codec/jsonmembers.h"
#include "base/commontexts.h"
#include "base/duration.h"
#include "base/prometheusduration.h"
#include "base/timestamp.h"
#include "base/utf8.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/routing/provenance.h"
#include "features/alerting/routing/waits.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/rules/rulesettings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::string_view expressionSource = "__expr__", oldExpressionSource = "-100";

BodyReader ruleReader(const JsonValue &object, const QString &place)
{
    return BodyReader(object, place, BodyReader::Types::Converted);
}

/// One end of `relativeTimeRange`: a number of seconds, or a duration such as "10m". Nullopt for any other value.
std::optional<std::chrono::seconds> secondsBeforeEvaluation(const JsonValue &value)
{
    constexpr double maxSeconds = 9e12; // its milliseconds fit 64 bits
    std::optional<double> seconds = value.isNull() ? 0.0 : asNumber(value);
    if (const auto duration = seconds ? Result<Millis>() : parseDuration(value.string()); !seconds && duration)
        seconds = std::chrono::duration<double>(*duration).count();
    if (!seconds || !(*seconds >= 0 && *seconds <= maxSeconds))
        return std::nullopt;
    return std::chrono::seconds(static_cast<qint64>(*seconds));
}

/// The fields that @p model lacks or has as strings.
std::vector<std::pair<std::string, std::string>> fieldsToFillIn(const JsonValue &model, const std::string &refId, BodyReader &query)
{
    std::vector<std::pair<std::string, std::string>> filled;
    if (model["refId"].string() != refId)
        JsonWriter(filled.emplace_back("refId", std::string()).second).value(refId);
    for (const auto &[name, defaultValue] : {std::pair("intervalMs", 1'000.0), std::pair("maxDataPoints", 43'200.0)}) {
        const JsonValue value = model[name];
        const std::optional<double> number = value.isNull() || value.json() == R"("")" ? 0.0 : asNumber(value);
        if (!number)
            query.note("model", withLabel(name, userText("validation.notNumber", u"expected a number, got %1"_s, shownValue(name, value))));
        else if (!(value.number() > 0))
            JsonWriter(filled.emplace_back(name, std::string()).second).value(*number > 0 ? *number : defaultValue);
    }
    return filled;
}

AlertQuery readAlertQuery(const JsonValue &object, BodyReader &body, std::string_view name, const QString &place)
{
    BodyReader reader = ruleReader(object, place);
    AlertQuery query;
    query.refId = reader.requiredText("refId").toStdString();
    query.queryType = reader.text("queryType").toStdString();
    query.datasourceUid = reader.requiredText("datasourceUid").toStdString();
    query.hasOldExpressionUid = query.datasourceUid == oldExpressionSource;
    if (query.hasOldExpressionUid)
        query.datasourceUid = expressionSource;
    const JsonValue range = reader.object("relativeTimeRange"), model = reader.requiredObject("model");
    const auto from = secondsBeforeEvaluation(range.member("from")), to = secondsBeforeEvaluation(range.member("to"));
    if (from && to && *from >= *to)
        std::tie(query.from, query.to) = std::pair(*from, *to);
    else
        reader.note("relativeTimeRange", userText("rules.invalidRelativeTimeRange",
                                                  u"expected seconds before the evaluation with from ≥ to ≥ 0, got %1"_s, range.json()));
    const auto filled = fieldsToFillIn(model, query.refId, reader);
    if (reader.problem().isEmpty())
        query.model = withMembersOfObject(model.json(), filled);
    else
        body.note(name, reader.problem());
    return query;
}

/// Rejects JSON numbers other than 0, because some Grafana clients mean seconds and others nanoseconds.
Millis readDuration(BodyReader &body, std::string_view name)
{
    const QString text = body.text(name);
    const auto duration = text.isEmpty() ? Result<Millis>(Millis(0)) : parseDuration(text.toStdString());
    if (const UserText problem = problemWithMonths(text); !problem.isEmpty())
        body.note(name, problem);
    if (!duration || body.value(name).number() != 0)
        body.refuse(name, userText("expected.duration5m", u"a duration such as 5m"_s));
    return duration.value_or(Millis(0));
}

template<class State>
State readState(BodyReader &body, std::string_view name, std::optional<State> (*stateOf)(std::string_view), const UserText &expected)
{
    const auto state = stateOf(body.text(name).toStdString());
    if (!state)
        body.refuse(name, expected);
    return state.value_or(State{});
}

/// Fields that both APIs have, under different names.
struct RuleNames
{
    std::string_view noData, execErr, isPaused;
};

/// `record` with its fields as strings.
std::string readRecordSetting(BodyReader &body)
{
    const JsonValue record = body.object("record");
    BodyReader fields = ruleReader(record, {});
    std::vector<std::pair<std::string, std::string>> converted;
    for (const char *name : {"metric", "from", "target_datasource_uid"}) {
        if (const auto text = fields.optionalText(name); text && !record[name].isString())
            JsonWriter(converted.emplace_back(name, std::string()).second).value(*text);
    }
    if (record.exists() && !fields.problem().isEmpty())
        body.note("record", fields.problem());
    return converted.empty() ? record.json() : withMembersOfObject(record.json(), converted);
}

/// Returns whether `notification_settings` chooses a policy tree.
bool readChosenTree(BodyReader &body, JsonWriter &others, Labels &labels)
{
    const JsonValue settings = body.value("notification_settings");
    const QString tree = settings["policy"].text();
    if (!settings["policy"].isString() || (isDefaultTreeName(tree) && !settings["receiver"].string().empty()))
        return false;
    if (!settings["receiver"].string().empty() || body.value("notification_routes").isArray())
        body.note("notification_settings", userText("rules.policyAndReceiver", u"expected either policy or receiver, got both"_s));
    if (!isDefaultTreeName(tree)) {
        others.member(chosenTreeField, tree);
        labels[namedTreeLabel] = tree.toStdString();
    }
    return true;
}

/// AlertRule::otherSettings. The order of its fields is part of the stored definition, by which an unchanged rule is recognised.
std::string readOtherSettings(BodyReader &body, Labels &labels)
{
    std::string text;
    JsonWriter json(text);
    const auto copy = [&](std::string_view name) {
        if (const JsonValue value = body.value(name); !value.isNull())
            json.rawMember(name, value.json());
    };
    json.beginObject();
    if (!readChosenTree(body, json, labels))
        copy("notification_settings");
    copy("notification_routes");
    if (const auto missing = body.optionalInteger(body.value(missingEvalsCamelField).isNull() ? missingEvalsField : missingEvalsCamelField))
        json.member(missingEvalsField, *missing);
    if (const auto name = body.optionalText("alert_name"))
        json.member("alert_name", *name);
    if (!body.value("record").isNull())
        json.rawMember("record", readRecordSetting(body));
    copy("metadata");
    json.endObject();
    return text;
}

void readCommon(BodyReader &body, AlertRule &rule, const RuleNames &names)
{
    rule.uid = body.text("uid");
    rule.title = body.text("title").trimmed();
    rule.condition = body.text("condition").toStdString();
    rule.data = readQueries(body, "data");
    rule.noDataState =
        readState(body, names.noData, noDataStateOf, userText("expected.noDataState", u"one of NoData, Alerting, OK, KeepLast"_s));
    rule.execErrState =
        readState(body, names.execErr, execErrStateOf, userText("expected.errorState", u"one of Error, Alerting, OK, KeepLast"_s));
    rule.isPaused = body.boolean(names.isPaused);
    if (rule.condition.empty())
        rule.condition = asText(body.object("record")["from"]).value_or(QString()).toStdString();
    rule.otherSettings = readOtherSettings(body, rule.labels);
}

void writeOthers(JsonWriter &json, const AlertRule &rule)
{
    const auto others = JsonDocument::parse(rule.otherSettings);
    for (const JsonMember &each : others ? others->root().members() : std::vector<JsonMember>()) {
        if (each.key != chosenTreeField)
            json.rawMember(each.key, each.value.json());
    }
    if (const QString tree = chosenTreeOf(rule); !tree.isEmpty() && rawMember(rule.otherSettings, "notification_settings").empty())
        json.key("notification_settings").beginObject().member("policy", tree).endObject();
}

void writeFilledLabels(JsonWriter &json, std::string_view name, const Labels &labels)
{
    if (labels.empty())
        return;
    json.key(name);
    writeLabels(json, labels);
}

AlertRule readRulerRule(const JsonValue &object, const QString &place, UserText &problem)
{
    BodyReader body = ruleReader(object, place);
    AlertRule rule;
    rule.pendingFor = readDuration(body, "for");
    rule.keepFiringFor = readDuration(body, "keep_firing_for");
    rule.labels = readLabels(body, "labels");
    rule.annotations = readLabels(body, "annotations");
    readDashboardLink(rule);
    BodyReader definition = ruleReader(body.requiredObject("grafana_alert"), place + u".grafana_alert"_s);
    readCommon(definition, rule, {"no_data_state", "exec_err_state", "is_paused"});
    if (problem.isEmpty())
        problem = body.problem().isEmpty() ? definition.problem() : body.problem();
    return rule;
}

} // namespace

void readDashboardLink(AlertRule &rule)
{
    const auto dashboard = rule.annotations.find("__dashboardUid__"), panel = rule.annotations.find("__panelId__");
    if (dashboard != rule.annotations.end())
        rule.dashboardUid = QString::fromStdString(dashboard->second);
    if (panel != rule.annotations.end())
        rule.panelId = QString::fromStdString(panel->second).toLongLong();
}

void writeQueries(JsonWriter &json, const std::vector<AlertQuery> &queries, RuleDialect dialect)
{
    json.beginArray();
    for (const AlertQuery &query : queries) {
        json.beginObject().member("refId", query.refId).member("queryType", query.queryType).key("relativeTimeRange").beginObject();
        json.member("from", static_cast<qint64>(query.from.count())).member("to", static_cast<qint64>(query.to.count())).endObject();
        const bool isOld = query.hasOldExpressionUid && dialect == RuleDialect::Grafana;
        json.member("datasourceUid", isOld ? oldExpressionSource : std::string_view(query.datasourceUid))
            .rawMember("model", query.model)
            .endObject();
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
            body.refuse(name, userText("expected.namesWithStrings", u"an object with string values"_s));
        labels[std::string(each.key)] = each.value.isString() ? std::string(each.value.string()) : each.value.json();
    }
    return labels;
}

void writeProvisionedRule(JsonWriter &json, const AlertRule &rule, RuleDialect dialect)
{
    json.beginObject().member("id", rule.id).member("uid", rule.uid).member("orgID", rule.orgId.value).member("folderUID", rule.folderUid);
    json.member("ruleGroup", rule.group).member("title", rule.title).member("condition", rule.condition).key("data");
    writeQueries(json, rule.data, dialect);
    json.member("updated", formatTimestamp(rule.updatedAt)).member("noDataState", nameOf(rule.noDataState));
    json.member("execErrState", nameOf(rule.execErrState)).member("for", formatPrometheusDuration(rule.pendingFor));
    if (rule.keepFiringFor > Millis(0))
        json.member("keep_firing_for", formatPrometheusDuration(rule.keepFiringFor));
    writeFilledLabels(json, "annotations", rule.annotations);
    writeFilledLabels(json, "labels", writtenLabelsOf(rule));
    writeText(json, "provenance", grafanaProvenance(rule.provenance).toStdString());
    json.member("isPaused", rule.isPaused);
    if (const auto missing = rawMember(rule.otherSettings, missingEvalsField); !missing.empty() && dialect == RuleDialect::Grafana)
        json.rawMember(missingEvalsCamelField, missing);
    writeOthers(json, rule);
    json.endObject();
}

Result<AlertRule> readProvisionedRule(const JsonValue &object, const QString &place)
{
    BodyReader body = ruleReader(object, place);
    AlertRule rule;
    rule.folderUid = body.text("folderUID");
    rule.group = body.text("ruleGroup");
    rule.pendingFor = readDuration(body, "for");
    rule.keepFiringFor = readDuration(body, "keep_firing_for");
    rule.labels = readLabels(body, "labels");
    rule.annotations = readLabels(body, "annotations");
    readDashboardLink(rule);
    readCommon(body, rule, {"noDataState", "execErrState", "isPaused"});
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, userText("rules.invalid", u"invalid alert rule: %1"_s, body.problem()));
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
    json.beginObject().member("expr", "").member("for", formatPrometheusDuration(rule.pendingFor));
    if (rule.keepFiringFor > Millis(0))
        json.member("keep_firing_for", formatPrometheusDuration(rule.keepFiringFor));
    writeFilledLabels(json, "labels", writtenLabelsOf(rule));
    writeFilledLabels(json, "annotations", rule.annotations);
    json.key("grafana_alert").beginObject().member("id", rule.id).member("orgId", rule.orgId.value).member("title", rule.title);
    json.member("condition", rule.condition).key("data");
    writeQueries(json, rule.data);
    json.member("updated", formatTimestamp(rule.updatedAt)).member("intervalSeconds", static_cast<qint64>(rule.interval.count()));
    json.member("version", rule.version).member("uid", rule.uid).member("namespace_uid", rule.folderUid).member("namespace_id", 0);
    json.member("rule_group", rule.group).member("no_data_state", nameOf(rule.noDataState));
    json.member("exec_err_state", nameOf(rule.execErrState)).member("is_paused", rule.isPaused);
    writeText(json, "provenance", grafanaProvenance(rule.provenance).toStdString());
    writeOthers(json, rule);
    json.endObject().endObject();
}

void writeRulerGroup(JsonWriter &json, const AlertRuleGroup &group)
{
    json.beginObject().member("name", group.name).member("interval", formatPrometheusDuration(group.interval)).key("rules").beginArray();
    for (const AlertRule &rule : group.rules)
        writeRulerRule(json, rule);
    json.endArray().endObject();
}

Result<AlertRuleGroup> readRulerGroup(const JsonValue &object)
{
    BodyReader body = ruleReader(object, {});
    AlertRuleGroup group;
    group.name = body.requiredText("name");
    const Millis interval = body.text("interval").isEmpty() ? Millis(60'000) : readDuration(body, "interval");
    if (interval.count() % 1'000 != 0)
        body.refuse("interval", userText("expected.wholeSeconds", u"whole seconds"_s));
    group.interval = std::chrono::duration_cast<std::chrono::seconds>(interval);
    UserText problem;
    const auto rules = body.elements("rules");
    for (std::size_t i = 0; i < rules.size(); ++i)
        group.rules.push_back(readRulerRule(rules[i], u"rules[%1]"_s.arg(i), problem));
    if (!body.problem().isEmpty() || !problem.isEmpty())
        return fail(ErrorCode::InvalidInput, userText("rules.groupUpdateFailed", u"failed to update rule group: %1"_s,
                                                      body.problem().isEmpty() ? problem : body.problem()));
    return group;
}

} // namespace mdash
