#include "features/alerting/files/alertingyaml.h"

#include "base/duration.h"
#include "features/alerting/routing/alertmanagerconfigjson.h"
#include "features/alerting/routing/policyjson.h"
#include "features/alerting/rules/alertrulecheck.h"
#include "features/provisioning/yamlfields.h"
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
        return yaml.failExpecting(u"a mapping"_s);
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

/// The rule as the API has it. Annotations and queries keep their dollar signs, which elsewhere name environment variables.
Result<std::string> yamlRuleJson(const YamlValue &rule, Behaviour behaviour)
{
    YamlFields fields(rule);
    std::map<std::string, std::string> members;
    members["annotations"] = yamlLabelsJson(fields, "annotations", true);
    members["labels"] = yamlLabelsJson(fields, "labels", behaviour == Behaviour::Legacy);
    JsonWriter(members["dashboardUid"]).value(fields.text("dashboardUid"));
    JsonWriter(members["panelId"]).value(rule["dashboardUid"].text().value_or(QString()).isEmpty() ? 0 : fields.integer("panelId", 0));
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

/// All in a policy is text but `continue`, however YAML spells it: `match: {code: 500}`.
Result<std::string> yamlPolicyJson(const YamlValue &route)
{
    const auto whole = yamlObjectWith(route.textual(), {}); // bounds the depth
    if (!whole)
        return whole;
    YamlFields fields(route);
    std::string routes;
    JsonWriter json(routes);
    json.beginArray();
    for (const YamlValue &each : fields.list("routes"))
        json.raw(fields.take(yamlPolicyJson(each), std::string("{}")));
    json.endArray();
    return fields.finish(withMembersOfObject(*whole, {{"routes", routes}, {"continue", fields.boolean("continue") ? "true" : "false"}}));
}

} // namespace

Result<AlertRule> readYamlRule(const YamlValue &yaml, const QString &group, Behaviour behaviour, const RawMembers &replaced)
{
    const auto document = yamlRuleJson(yaml, behaviour).and_then([&](const std::string &json) {
        return JsonDocument::parse(withMembersOfObject(json, replaced));
    });
    if (!document)
        return tl::unexpected(document.error());
    auto rule = readProvisionedRule(document->root());
    if (!rule)
        return rule;
    rule->group = group;
    if (const QString dashboard = document->root()["dashboardUid"].text(); !dashboard.isEmpty()) {
        rule->dashboardUid = dashboard;
        rule->panelId = document->root()["panelId"].integer();
        rule->annotations.emplace("__dashboardUid__", dashboard.toStdString());
        rule->annotations.emplace("__panelId__", std::to_string(rule->panelId));
    }
    return checkAlertRule(*rule).map([&] { return *std::move(rule); });
}

Result<NotificationPolicy> readYamlPolicy(const YamlValue &yaml)
{
    return yamlPolicyJson(yaml).and_then(parsedYamlJson).and_then([&](const JsonDocument &json) { return readPolicy(json.root()); });
}

Result<MuteTiming> readYamlTiming(const YamlValue &yaml)
{
    return yaml.textual().json().and_then(parsedYamlJson).and_then([](const JsonDocument &json) {
        return readMuteTiming(json.root()).and_then([](MuteTiming timing) {
            return checkTimeIntervals(timing.intervals).map([&] { return std::move(timing); });
        });
    });
}

Result<MessageTemplate> readYamlTemplate(const YamlValue &yaml)
{
    YamlFields fields(yaml);
    return fields.finish(
        MessageTemplate{fields.required("name"), fields.take(yaml["template"].verbatim().text(), QString()).toStdString(), {}});
}

Result<IntegrationDraft> readYamlIntegration(const YamlValue &yaml)
{
    YamlFields fields(yaml);
    const RawMembers members{{"uid", fields.take(yaml["uid"].textual().json(), std::string("null"))},
                             {"disableResolveMessage", fields.boolean("disableResolveMessage") ? "true" : "false"}};
    return fields.finish(fields.take(yamlObjectWith(yaml, members), std::string())).and_then(readIntegrationText);
}

Result<IntegrationDraft> readIntegrationText(const std::string &json)
{
    return JsonDocument::parse(json).and_then([](const JsonDocument &document) -> Result<IntegrationDraft> {
        BodyReader body(document.root());
        IntegrationDraft draft = readIntegrationDraft(body, false);
        draft.mayHaveAnyType = true;
        if (!body.problem().isEmpty())
            return fail(ErrorCode::InvalidInput, body.problem());
        return draft;
    });
}

Result<Millis> readYamlDuration(const YamlValue &yaml, Millis fallback)
{
    if (!yaml.exists())
        return fallback;
    const auto duration = yaml.text().and_then([](const QString &text) { return parseDuration(text.toStdString()); });
    return duration ? duration : yaml.failExpecting(u"a duration such as 1m"_s);
}

QString uidMadeOf(const QStringList &parts)
{
    return QString::fromLatin1(sha256Hex(parts.join(QChar(0)).toUtf8()).first(24));
}

} // namespace mdash
