#include "features/alerting/files/resourcespecs.h"

#include "api/codec/describedjson.h"
#include "api/codec/jsonmembers.h"
#include "base/commontexts.h"
#include "base/prometheusduration.h"
#include "base/try.h"
#include "features/alerting/routing/matchertext.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/rules/alertruledefinition.h"
#include "features/alerting/rules/alertrulejson.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/operations/provisioning/yamlfields.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr std::pair<const char *, const char *> resourceRouteNames[] = {{"routingTree", "policy"},
                                                                        {"receiver", "receiver"},
                                                                        {"groupBy", "group_by"},
                                                                        {"groupWait", "group_wait"},
                                                                        {"groupInterval", "group_interval"},
                                                                        {"repeatInterval", "repeat_interval"},
                                                                        {"muteTimeIntervals", "mute_time_intervals"},
                                                                        {"activeTimeIntervals", "active_time_intervals"}};

/// Builds `data` for a rule whose resource lists its queries by refId. Sets @p source to the refId of the result.
std::string resourceQueriesJson(YamlFields &fields, const YamlValue &expressions, QString &source)
{
    std::string text;
    JsonWriter json(text);
    json.beginArray();
    for (const auto &[refId, query] : fields.mapping("expressions")) {
        static_cast<void>(expressions[qUtf8Printable(refId)]); // so that the keys of the query are checked
        json.beginObject().member("refId", refId).member("queryType", fields.take(query["queryType"].text(), QString()));
        json.member("datasourceUid", fields.take(query["datasourceUID"].text(u"__expr__"_s), QString()));
        json.rawMember("model", fields.take(query["model"].json(), std::string("{}"))).key("relativeTimeRange").beginObject();
        for (const char *end : {"from", "to"}) {
            const auto ago = readYamlDuration(query["relativeTimeRange"][end], Millis(0), DurationUse::TimeRange);
            json.member(end, qint64{fields.take(ago, Millis(0)).count() / 1'000});
        }
        json.endObject().endObject();
        if (fields.take(query["source"].boolean(false), false) && !std::exchange(source, refId).isEmpty())
            fields.take(Result<bool>(query["source"].failExpecting(userText("expected.oneSource", u"true for only one expression"_s))),
                        false);
    }
    json.endArray();
    return text;
}

std::string resourceRouteJson(YamlFields &fields, const YamlValue &settings)
{
    RawMembers route;
    for (const auto &[theirs, ours] : resourceRouteNames) {
        if (settings[theirs].exists())
            route.emplace_back(ours, fields.take(settings[theirs].textual().json(), std::string("null")));
    }
    if (fields.take(settings["type"].text(), QString()) == "NamedRoutingTree"_L1 && !settings["routingTree"].exists())
        fields.take(Result<bool>(settings["routingTree"].failExpecting(userText("expected.string", u"a string"_s))), false);
    return route.empty() ? "null" : withMembersOfObject("{}", route);
}

void writeSpecQueries(JsonWriter &json, const AlertRule &rule, const std::string &source)
{
    json.key("expressions").beginObject();
    for (const AlertQuery &query : rule.data) {
        json.key(query.refId).beginObject().rawMember("model", query.model);
        writeText(json, "datasourceUID", query.datasourceUid == "__expr__" ? std::string() : query.datasourceUid);
        writeText(json, "queryType", query.queryType);
        writeFlag(json, "source", query.refId == source);
        if (query.from.count() > 0)
            json.key("relativeTimeRange")
                .beginObject()
                .member("from", formatPrometheusDuration(query.from))
                .member("to", formatPrometheusDuration(query.to))
                .endObject();
        json.endObject();
    }
    json.endObject();
}

void writeSpecRouting(JsonWriter &json, const AlertRule &rule)
{
    if (const auto own = JsonDocument::parse(rawMember(rule.otherSettings, "notification_settings"))) {
        json.key("notificationSettings").beginObject().member("type", "SimplifiedRouting");
        for (const auto &[theirs, ours] : resourceRouteNames) {
            if (!own->root()[ours].isNull())
                json.rawMember(theirs, own->root()[ours].json());
        }
        json.endObject();
    } else if (const QString tree = chosenTreeOf(rule); !tree.isEmpty()) {
        json.key("notificationSettings").beginObject().member("type", "NamedRoutingTree").member("routingTree", tree).endObject();
    }
}

void writeAlertingSpec(JsonWriter &json, const AlertRule &rule)
{
    json.member("noDataState", rule.noDataState == NoDataState::Ok ? "Ok" : nameOf(rule.noDataState));
    json.member("execErrState", rule.execErrState == ExecErrState::Ok ? "Ok" : nameOf(rule.execErrState));
    for (const auto &[name, duration] : {std::pair("for", rule.pendingFor), std::pair("keepFiringFor", rule.keepFiringFor)})
        writeText(json, name, duration > Millis(0) ? formatPrometheusDuration(duration) : std::string());
    if (const auto missing = rawMember(rule.otherSettings, missingEvalsField); !missing.empty())
        json.rawMember("missingSeriesEvalsToResolve", missing);
    Labels annotations = rule.annotations;
    if (!rule.dashboardUid.isEmpty() && rule.panelId > 0) {
        json.key("panelRef").beginObject().member("dashboardUID", rule.dashboardUid).member("panelID", rule.panelId).endObject();
        annotations.erase("__dashboardUid__");
        annotations.erase("__panelId__");
    }
    json.rawMember("annotations", jsonOf(annotations));
    writeSpecRouting(json, rule);
}

Result<std::vector<LabelMatcher>> readSpecMatchers(const YamlValue &list)
{
    std::vector<LabelMatcher> matchers;
    const std::vector<YamlValue> elements = TRY(list.list());
    for (const YamlValue &each : elements) {
        YamlFields fields(each);
        const std::string label = fields.required("label").toStdString(), value = fields.text("value").toStdString();
        const auto op = TRY(fields.finish(matcherOperatorOf(fields.text("type").toStdString())));
        if (!op)
            return each["type"].failExpecting(joinWithOr({u"="_s, u"!="_s, u"=~"_s, u"!~"_s}));
        TRY(checkMatcher(matchers.emplace_back(createMatcher(label, *op, value))));
    }
    std::ranges::sort(matchers, {}, [](const LabelMatcher &each) { return std::tie(each.label, each.op, each.value); });
    return matchers;
}

void writeSpecMatcher(JsonWriter &json, const LabelMatcher &matcher)
{
    json.beginObject().member("label", matcher.label).member("type", textOf(matcher.op)).member("value", matcher.value).endObject();
}

/// Apart from its matchers, a route has the format of the provisioning API.
Result<NotificationPolicy> readSpecRoute(const YamlValue &route, const YamlValue &children, bool isRoot)
{
    YamlFields fields(route);
    std::vector<const char *> names{"receiver", "group_by", "group_wait", "group_interval", "repeat_interval"};
    if (!isRoot)
        names.insert(names.end(), {"mute_time_intervals", "active_time_intervals"});
    RawMembers members{{"continue", jsonOf(!isRoot && fields.boolean("continue"))}};
    for (const char *name : names)
        members.emplace_back(name, fields.take(route[name].textual().json(), std::string("null")));
    TRY(route.mapping());
    const JsonDocument json = TRY(JsonDocument::parse(withMembersOfObject("{}", members)));
    NotificationPolicy policy = TRY(readPolicy(json.root(), route.field()));
    if (!isRoot)
        policy.matchers = TRY(readSpecMatchers(route["matchers"]));
    for (const YamlValue &child : fields.take(children.list(), {}))
        policy.routes.push_back(fields.take(readSpecRoute(child, child["routes"], false), {}));
    return fields.finish(std::move(policy));
}

std::string ownFieldsOfRoute(NotificationPolicy policy)
{
    policy.matchers.clear();
    policy.routes.clear();
    std::string text;
    JsonWriter json(text);
    writePolicy(json, policy);
    return text;
}

void writeSpecRoute(JsonWriter &json, const NotificationPolicy &policy)
{
    const auto own = JsonDocument::parse(withMembersOfObject(ownFieldsOfRoute(policy), {{"continue", jsonOf(policy.continues)}}));
    json.beginObject();
    for (const auto &[name, value] : own ? own->root().members() : std::vector<JsonMember>())
        json.rawMember(name, value.json());
    writeSome(json, "matchers", policy.matchers, writeSpecMatcher);
    writeSome(json, "routes", policy.routes, writeSpecRoute);
    json.endObject();
}

} // namespace

Result<AlertRule> readRuleSpec(const YamlValue &spec, const QString &uid, const QString &group)
{
    YamlFields fields(spec);
    QString source;
    RawMembers rule{{"data", resourceQueriesJson(fields, spec["expressions"], source)},
                    {"uid", jsonOf(uid)},
                    {"notification_settings", resourceRouteJson(fields, spec["notificationSettings"])}};
    rule.emplace_back("condition", jsonOf(source));
    if (spec["metric"].exists()) {
        const std::map<std::string, QString> record{
            {"metric", fields.text("metric")}, {"from", source}, {"target_datasource_uid", fields.text("targetDatasourceUID")}};
        rule.emplace_back("record", jsonOf(record));
    }
    for (const char *name : {"noDataState", "execErrState"})
        rule.emplace_back(name, jsonOf(fields.text(name).replace("Ok"_L1, "OK"_L1)));
    if (const YamlValue panel = spec["panelRef"]; panel.exists()) {
        rule.emplace_back("dashboardUid", jsonOf(fields.take(panel["dashboardUID"].text(), QString())));
        rule.emplace_back("panelId", jsonOf(fields.take(panel["panelID"].integer(0), qint64{0})));
    }
    return fields.finish(true).and_then([&](bool) { return readYamlRule(spec, group, rule); });
}

std::string ruleSpecOf(const AlertRule &rule)
{
    const std::optional<RuleRecording> recording = settingsOf(rule).value_or(RuleSettings()).recording;
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("title", rule.title).member("paused", rule.isPaused).rawMember("labels", jsonOf(writtenLabelsOf(rule)));
    json.key("trigger").beginObject().member("interval", formatPrometheusDuration(rule.interval)).endObject();
    writeSpecQueries(json, rule, recording ? recording->from : rule.condition);
    if (recording)
        json.member("metric", recording->metric).member("targetDatasourceUID", recording->targetUid);
    else
        writeAlertingSpec(json, rule);
    json.endObject();
    return text;
}

Result<NotificationPolicy> readTreeSpec(const YamlValue &spec)
{
    NotificationPolicy tree = TRY(readSpecRoute(spec["defaults"], spec["routes"], true));
    if (tree.receiver.isEmpty())
        return spec["defaults"]["receiver"].failExpecting(userText("expected.string", u"a string"_s));
    return tree;
}

std::string treeSpecOf(const NotificationPolicy &tree)
{
    std::string text;
    JsonWriter json(text);
    writeArray(json.beginObject().rawMember("defaults", ownFieldsOfRoute(tree)), "routes", tree.routes, writeSpecRoute);
    json.endObject();
    return text;
}

Result<InhibitRule> readInhibitionSpec(const YamlValue &spec)
{
    YamlFields fields(spec);
    InhibitRule rule{fields.take(readSpecMatchers(spec["source_matchers"]), {}),
                     fields.take(readSpecMatchers(spec["target_matchers"]), {})};
    for (const YamlValue &label : fields.list("equal"))
        rule.equal.push_back(fields.take(label.text(), QString()).toStdString());
    return fields.finish(std::move(rule));
}

std::string inhibitionSpecOf(const InhibitRule &rule)
{
    std::string text;
    JsonWriter json(text);
    writeSome(json.beginObject(), "source_matchers", rule.source, writeSpecMatcher);
    writeSome(json, "target_matchers", rule.target, writeSpecMatcher);
    writeSome(json, "equal", rule.equal, writeValue<std::string>);
    json.endObject();
    return text;
}

Result<NotificationTemplate> readTemplateSpec(const YamlValue &spec)
{
    YamlFields fields(spec);
    if (const QString kind = fields.text("kind"); !kind.isEmpty() && kind != "grafana"_L1)
        return spec["kind"].failExpecting(u"grafana"_s);
    return fields.finish(NotificationTemplate{fields.required("title"), fields.required("content").toStdString(), {}});
}

} // namespace mdash
