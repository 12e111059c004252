#include "features/alerting/files/alertingyaml.h"

#include "base/commontexts.h"
#include "base/duration.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/routing/alertmanagerconfigjson.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/routing/waits.h"
#include "features/alerting/rules/alertrulecheck.h"
#include "features/operations/provisioning/yamlfields.h"
#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<JsonDocument> parsedYamlJson(const std::string &text)
{
    return JsonDocument::parse(text);
}

Result<std::string> yamlObjectWith(const YamlValue &yaml, const RawMembers &members)
{
    if (!yaml.isMapping())
        return yaml.failExpecting(userText("expected.mapping", u"a mapping"_s));
    return yaml.json().and_then([&](const std::string &json) { return withTopLevelMembers(json, members); });
}

std::string yamlLabelsJson(YamlFields &fields, const char *name, bool isVerbatim)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (const auto &[key, value] : fields.mapping(name))
        json.member(key.toStdString(), fields.take(isVerbatim ? value.verbatim().text() : value.templateText(), QString()));
    json.endObject();
    return text;
}

/// For the mistakes that need a line. The reader of the wait finds the others.
Result<void> checkYamlWait(const YamlValue &yaml)
{
    const QString text = yaml.text().value_or(QString());
    if (text.toDouble() > 0)
        yaml.warn(userText("yaml.waitWithoutUnit", u"%1 has no unit, and is read as seconds"_s, text));
    const UserText problem = problemWithMonths(text);
    return problem.isEmpty() ? Result<void>() : yaml.failWith(problem);
}

Result<void> checkYamlRouteWaits(const YamlValue &route)
{
    for (const char *name : routeWaitNames)
        TRY(checkYamlWait(route[name]));
    return {};
}

std::vector<YamlValue> yamlRoutesOf(const YamlValue &rule)
{
    std::vector<YamlValue> routes = rule["notification_routes"].elements();
    routes.push_back(rule[rule["notificationSettings"].exists() ? "notificationSettings" : "notification_settings"]);
    return routes;
}

Result<void> checkYamlRuleWaits(const YamlValue &rule)
{
    for (const char *name : {"for", "keepFiringFor", "keep_firing_for"})
        TRY(checkYamlWait(rule[name]));
    for (const YamlValue &route : yamlRoutesOf(rule))
        TRY(checkYamlRouteWaits(route));
    return {};
}

/// The keys that readProvisionedRule() takes from the JSON, and those that the API only returns.
void acceptRuleKeys(const YamlValue &rule)
{
    rule.accept(
        "condition noDataState execErrState missing_series_evals_to_resolve alert_name metadata panelId id orgID folderUID ruleGroup updated provenance");
    rule["record"].accept("metric from target_datasource_uid");
    for (const YamlValue &query : rule["data"].elements()) {
        query.accept("refId queryType");
        query["relativeTimeRange"].accept("from to");
    }
    for (const YamlValue &route : yamlRoutesOf(rule))
        route.accept("policy receiver group_by group_wait group_interval repeat_interval mute_time_intervals active_time_intervals");
}

/// Converts the rule to the API format. Annotations and queries keep their dollar signs, which elsewhere refer to environment variables.
Result<std::string> yamlRuleJson(const YamlValue &rule)
{
    YamlFields fields(rule);
    std::map<std::string, std::string> members;
    members["annotations"] = yamlLabelsJson(fields, "annotations", true);
    members["labels"] = yamlLabelsJson(fields, "labels", false);
    const QString misspelt = fields.text("dasboardUid"), spelt = fields.text("dashboardUid"); // Grafana once exported the first
    JsonWriter(members["dashboardUid"]).value(spelt.isEmpty() ? misspelt : spelt);
    JsonWriter(members["panelId"]).value(spelt.isEmpty() && misspelt.isEmpty() ? 0 : fields.integer("panelId", 0));
    for (const char *name : {"uid", "title", "for"})
        JsonWriter(members[name]).value(fields.text(name));
    JsonWriter(members["keep_firing_for"]).value(fields.text("keepFiringFor", fields.text("keep_firing_for")));
    JsonWriter(members["isPaused"]).value(fields.boolean("isPaused", fields.boolean("paused")));
    const qint64 missing = fields.integer("missingSeriesEvalsToResolve", 0);
    members["missingSeriesEvalsToResolve"] = missing > 0 ? std::to_string(missing) : "null";
    if (rule["notificationSettings"].exists())
        members["notification_settings"] = fields.object("notificationSettings");
    if (const YamlValue target = rule["record"]["targetDatasourceUid"]; target.exists()) {
        const std::string uid = fields.take(target.textual().json(), std::string("null"));
        members["record"] = fields.take(yamlObjectWith(rule["record"], {{"target_datasource_uid", uid}}), std::string("{}"));
    }
    JsonWriter queries(members["data"]);
    queries.beginArray();
    for (const YamlValue &query : fields.list("data")) {
        const std::string model = fields.take(query["model"].verbatim().json(), std::string("{}")),
                          source = fields.take(query["datasourceUid"].textual().json(), std::string("null"));
        queries.raw(fields.take(yamlObjectWith(query, {{"model", model}, {"datasourceUid", source}}), std::string("{}")));
    }
    queries.endArray();
    return fields.finish(fields.take(yamlObjectWith(rule, {members.begin(), members.end()}), std::string()));
}

/// Every value in a policy except `continue` is a string, whatever its YAML type: `match: {code: 500}`.
Result<std::string> yamlPolicyJson(const YamlValue &route)
{
    const auto whole = TRY(yamlObjectWith(route.textual(), {})); // bounds the depth
    route.accept(policyKeys);
    TRY(checkYamlRouteWaits(route));
    YamlFields fields(route);
    std::string routes;
    JsonWriter json(routes);
    json.beginArray();
    for (const YamlValue &each : fields.list("routes"))
        json.raw(fields.take(yamlPolicyJson(each), std::string("{}")));
    json.endArray();
    return fields.finish(withMembersOfObject(whole, {{"routes", routes}, {"continue", fields.boolean("continue") ? "true" : "false"}}));
}

std::optional<YamlValue> yamlSettingAt(const YamlValue &settings, const QString &path)
{
    for (const auto &[name, value] : settings.members()) {
        if (path == name || path.startsWith(name + u'.'))
            return path == name ? value : yamlSettingAt(value, path.mid(name.size() + 1));
    }
    return std::nullopt;
}

} // namespace

Result<AlertRule> readYamlRule(const YamlValue &yaml, const QString &group, const RawMembers &replaced)
{
    if (replaced.empty()) {
        acceptRuleKeys(yaml);
        TRY(checkYamlRuleWaits(yaml));
    }
    const std::string json = TRY(yamlRuleJson(yaml));
    for (const YamlValue &query : yaml["data"].elements())
        query["model"].warnOfYesAndNo();
    const auto document = TRY(JsonDocument::parse(withMembersOfObject(json, replaced)));
    auto rule = TRY(readProvisionedRule(document.root()));
    rule.group = group;
    if (const QString dashboard = document.root()["dashboardUid"].text(); !dashboard.isEmpty()) {
        rule.dashboardUid = dashboard;
        rule.panelId = document.root()["panelId"].integer();
        rule.annotations.emplace("__dashboardUid__", dashboard.toStdString());
        rule.annotations.emplace("__panelId__", std::to_string(rule.panelId));
    }
    return checkAlertRule(rule).map([&] { return std::move(rule); });
}

Result<NotificationPolicy> readYamlPolicy(const YamlValue &yaml)
{
    const JsonDocument json = TRY(yamlPolicyJson(yaml).and_then(parsedYamlJson));
    return readPolicy(json.root());
}

Result<NotificationPolicy> readYamlNamedTree(const YamlValue &yaml)
{
    YamlFields fields(yaml);
    const QString name = fields.required("name");
    static_cast<void>(fields.required("receiver"));
    NotificationPolicy tree = TRY(fields.finish(yaml).and_then(readYamlPolicy));
    if (isDefaultTreeName(name)) // other names are accepted, because Grafana once stored any
        return yaml["name"].failWith(checkTreeName(name).error().detail);
    if (!tree.matchers.empty())
        return yaml.failWith(
            userText("provisioning.treeHasMatchers", u"the root of a tree has no matchers, because rules choose it by name"_s));
    return asNamedTree(name, std::move(tree));
}

Result<MuteTiming> readYamlMuteTiming(const YamlValue &yaml)
{
    yaml.accept("name time_intervals version provenance");
    for (const YamlValue &interval : yaml["time_intervals"].elements()) {
        interval.accept("times weekdays days_of_month months years location");
        for (const YamlValue &range : interval["times"].elements())
            range.accept("start_time end_time");
    }
    const JsonDocument json = TRY(yaml.textual().json().and_then(parsedYamlJson));
    MuteTiming muteTiming = TRY(readMuteTiming(json.root()));
    return checkTimeIntervals(muteTiming.intervals).map([&] { return std::move(muteTiming); });
}

Result<NotificationTemplate> readYamlTemplate(const YamlValue &yaml)
{
    YamlFields fields(yaml);
    yaml.accept("version provenance");
    return fields.finish(
        NotificationTemplate{fields.required("name"), fields.take(yaml["template"].verbatim().text(), QString()).toStdString(), {}});
}

Result<std::vector<InhibitRule>> readYamlInhibitionRules(const YamlValue &item)
{
    if (!item["rules"].isList())
        return item["rules"].failExpecting(userText("expected.list", u"a list"_s));
    const QStringList known = fromUtf8(yamlInhibitionKeys).split(u' ');
    std::vector<InhibitRule> rules;
    for (const YamlValue &yaml : item["rules"].elements()) {
        for (const auto &[name, value] : yaml.members()) {
            if (!known.contains(name))
                return fail(ErrorCode::InvalidInput,
                            withLabel(value.field(), value.asUnread(known).withDetails(
                                                         userText("import.unsupportedSetting", u"this setting is not supported"_s))));
        }
        yaml.accept(yamlInhibitionKeys);
        const JsonDocument json = TRY(yamlObjectWith(yaml.textual(), {}).and_then(parsedYamlJson));
        const InhibitRule rule = TRY(readInhibitRule(json.root(), yaml.field(), ReadFrom::Input));
        rules.push_back(rule);
    }
    return rules;
}

Result<IntegrationDraft> readYamlIntegration(const YamlValue &yaml)
{
    YamlFields fields(yaml);
    yaml.accept("type settings secureSettings secureFields name provenance version");
    const RawMembers members{{"uid", fields.take(yaml["uid"].textual().json(), std::string("null"))},
                             {"disableResolveMessage", fields.boolean("disableResolveMessage") ? "true" : "false"},
                             {"settings", fields.take(yamlIntegrationSettings(yaml), std::string("null"))}};
    return fields.finish(fields.take(yamlObjectWith(yaml.exact(), members), std::string())).and_then(readIntegrationText);
}

Result<std::string> yamlIntegrationSettings(const YamlValue &yaml)
{
    const IntegrationType &type = integrationTypeOf(yaml["type"].text().value_or(QString()).toStdString());
    const YamlValue settings = yaml["settings"];
    std::string json = TRY(settings.exact().json());
    for (const auto &[name, value] : settings.members()) {
        if (const IntegrationOption *option = type.option(name.toStdString());
            option && option->kind == IntegrationOption::Kind::TemplateJson) {
            const std::string typed = TRY(value.json());
            json = withMembersOfObject(json, {{name.toStdString(), typed}});
        }
    }
    return json;
}

UserTextList yamlIntegrationWarnings(const IntegrationDraft &draft, const YamlValue &yaml)
{
    QStringList known;
    for (const IntegrationOption &option : integrationTypeOf(draft.integration.type).options)
        known += QString::fromStdString(option.name).split(u'.');
    UserTextList warnings = integrationWarnings(draft);
    for (UserText &warning : warnings) {
        const auto setting = warning.id() == "routing.unknownIntegrationSetting"_L1
                                 ? yamlSettingAt(yaml["settings"], warning.arguments().value(1))
                                 : std::nullopt;
        warning = setting ? setting->asUnread(known).withDetails(warning) : warning;
    }
    return warnings;
}

Result<IntegrationDraft> readIntegrationText(const std::string &json)
{
    const JsonDocument document = TRY(JsonDocument::parse(json));
    BodyReader body(document.root());
    IntegrationDraft draft = readIntegrationDraft(body, false);
    draft.mayHaveAnyType = true;
    draft.source = IntegrationDraft::Source::File; // imports count as files
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, body.problem());
    return draft;
}

Result<Millis> readYamlDuration(const YamlValue &yaml, Millis fallback, DurationUse use)
{
    if (!yaml.exists())
        return fallback;
    if (use == DurationUse::Wait)
        TRY(checkYamlWait(yaml));
    const auto duration = yaml.text().and_then([](const QString &text) { return parseDuration(text.toStdString()); });
    return duration ? duration : yaml.failExpecting(userText("expected.duration1m", u"a duration such as 1m"_s));
}

QString derivedUid(const QStringList &parts)
{
    return QString::fromLatin1(sha256Hex(parts.join(QChar(0)).toUtf8()).first(24));
}

void keepListedSecrets(IntegrationDraft &draft, const YamlValue &yaml)
{
    for (const auto &[name, isSet] : yaml["secureFields"].members()) {
        if (isSet.boolean(false).value_or(false) && !draft.secrets.contains(name.toStdString()))
            draft.redacted.insert(*draft.kept.insert(name.toStdString()).first);
    }
}

} // namespace mdash
