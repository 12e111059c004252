#include "features/alerting/import/grafanafile.h"

#include "api/describedjson.h"
#include "features/alerting/import/alertmanagerfile.h"
#include "features/alerting/rules/alertrulejson.h"
#include "features/operations/provisioning/yamlfields.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString firstTextAmong(const ImportReader &reader, std::initializer_list<YamlValue> values)
{
    const auto found = std::ranges::find_if(values, &YamlValue::exists);
    return found == values.end() ? QString() : reader.text(*found);
}

bool anyRuleHas(const YamlValue &group, const char *member)
{
    return std::ranges::any_of(group["rules"].elements(), [&](const YamlValue &rule) { return rule[member].exists(); });
}

void readGrafanaGroup(const ImportReader &reader, const YamlValue &yaml, const YamlValue &otherName)
{
    ImportedGroup group{firstTextAmong(reader, {yaml["folder"], yaml["folderUid"], yaml["folderRef"]}),
                        firstTextAmong(reader, {yaml["name"], otherName}), reader.duration(yaml["interval"])};
    if (reader.all.behaviour == Behaviour::Current)
        group.folderUid = reader.text(yaml["folderUid"]);
    for (const YamlValue &rule : reader.list(yaml["rules"]))
        reader.add(group.rules, rule, readYamlRule(rule, group.name, reader.all.behaviour));
    reader.all.groups.push_back({reader.place(yaml), std::move(group)});
}

/// `{folder: [group]}` of the ruler API.
bool readRulerFolders(const ImportReader &reader, const YamlValue &root)
{
    bool isOne = false;
    for (const auto &[folder, groups] : root.members()) {
        for (const YamlValue &yaml : groups.elements()) {
            if (!anyRuleHas(yaml, "grafana_alert"))
                continue;
            isOne = true;
            const auto json = yaml.json().and_then([](const std::string &text) { return JsonDocument::parse(text); });
            const auto read = json.and_then([](const JsonDocument &document) { return readRulerGroup(document.root()); });
            reader.add(reader.all.groups, yaml, read.map([&, title = folder](const AlertRuleGroup &from) {
                ImportedGroup group{title, from.name, from.interval};
                for (const AlertRule &rule : from.rules)
                    group.rules.push_back({reader.place(yaml), rule});
                return group;
            }));
        }
    }
    return isOne;
}

/// Reads a contact point with its integrations in `receivers`, or a single integration as the API lists it.
void readGrafanaContactPoint(const ImportReader &reader, const YamlValue &yaml, const QString &name)
{
    auto &points = reader.all.contactPoints;
    if (points.empty() || points.back().value.name != name || points.back().place.file != reader.file)
        points.push_back({reader.place(yaml), {name}});
    for (const YamlValue &each : yaml["type"].exists() ? std::vector{yaml} : reader.list(yaml["receivers"])) {
        if (each["valuesFrom"].exists())
            reader.skip(each["valuesFrom"], userText("import.secureSettingsUnsupported", u"put the secret values directly in settings"_s));
        readImportedIntegration(reader, points.back().value, each);
    }
}

bool isProvisioningDocument(const YamlValue &root)
{
    const auto groups = root["groups"].elements();
    if (std::ranges::any_of(groups, [](const YamlValue &group) { return anyRuleHas(group, "data"); }))
        return true;
    return groups.empty() && (root["apiVersion"].integer(0).value_or(0) > 0 || root["contactPoints"].exists() ||
                              root["policies"].exists() || root["muteTimes"].exists());
}

void readProvisioningDocument(const ImportReader &reader, const YamlValue &root)
{
    for (const auto &[member, value] : root.members()) {
        if (member == "apiVersion"_L1)
            continue;
        for (const YamlValue &each : reader.list(value)) {
            if (member == "groups"_L1)
                readGrafanaGroup(reader, each, each["title"]);
            else if (member == "contactPoints"_L1)
                readGrafanaContactPoint(reader, each, reader.text(each["name"]));
            else if (member == "policies"_L1)
                readImportedTree(reader, each);
            else if (member == "muteTimes"_L1)
                reader.add(reader.all.muteTimings, each, readYamlMuteTiming(each));
            else if (member == "templates"_L1)
                reader.add(reader.all.templates, each, readYamlTemplate(each));
            else
                reader.skip(
                    each,
                    userText("import.unsupportedSection",
                             u"only groups, contactPoints, policies, muteTimes and templates are imported, and nothing is deleted"_s));
        }
    }
}

/// Builds `data` for a rule whose resource lists its queries by refId. Sets @p source to the refId of the result.
std::string resourceQueriesJson(YamlFields &fields, QString &source)
{
    std::string text;
    JsonWriter json(text);
    json.beginArray();
    for (const auto &[refId, query] : fields.mapping("expressions")) {
        json.beginObject().member("refId", refId).member("queryType", fields.take(query["queryType"].text(), QString()));
        json.member("datasourceUid", fields.take(query["datasourceUID"].text(u"__expr__"_s), QString()));
        json.rawMember("model", fields.take(query["model"].json(), std::string("{}"))).key("relativeTimeRange").beginObject();
        for (const char *end : {"from", "to"})
            json.member(end, qint64{fields.take(readYamlDuration(query["relativeTimeRange"][end], Millis(0)), Millis(0)).count() / 1'000});
        json.endObject().endObject();
        if (fields.take(query["source"].boolean(false), false))
            source = refId;
    }
    json.endArray();
    return text;
}

std::string resourceRouteJson(YamlFields &fields, const YamlValue &settings)
{
    constexpr std::pair<const char *, const char *> formats[] = {{"receiver", "receiver"},
                                                                 {"groupBy", "group_by"},
                                                                 {"groupWait", "group_wait"},
                                                                 {"groupInterval", "group_interval"},
                                                                 {"repeatInterval", "repeat_interval"},
                                                                 {"muteTimeIntervals", "mute_time_intervals"},
                                                                 {"activeTimeIntervals", "active_time_intervals"}};
    RawMembers route;
    for (const auto &[theirs, ours] : formats) {
        if (settings[theirs].exists())
            route.emplace_back(ours, fields.take(settings[theirs].textual().json(), std::string("null")));
    }
    return route.empty() ? "null" : withMembersOfObject("{}", route);
}

void readRuleResource(const ImportReader &reader, const YamlValue &metadata, const YamlValue &spec)
{
    ImportedGroup group{firstTextAmong(reader, {metadata["annotations"]["grafana.app/folder"], metadata["labels"]["grafana.app/folder"]}),
                        firstTextAmong(reader, {metadata["labels"]["grafana.com/group"], metadata["name"], spec["title"]}),
                        reader.duration(spec["trigger"]["interval"])};
    YamlFields fields(spec);
    QString source;
    RawMembers rule{{"data", resourceQueriesJson(fields, source)},
                    {"uid", jsonOf(reader.text(metadata["name"]))},
                    {"notification_settings", resourceRouteJson(fields, spec["notificationSettings"])}};
    rule.emplace_back("condition", jsonOf(source));
    if (spec["metric"].exists()) {
        const std::map<std::string, QString> record{
            {"metric", fields.text("metric")}, {"from", source}, {"target_datasource_uid", fields.text("targetDatasourceUID")}};
        rule.emplace_back("record", jsonOf(record));
    }
    reader.add(group.rules, spec,
               fields.finish(true).and_then([&](bool) { return readYamlRule(spec, group.name, reader.all.behaviour, rule); }));
    reader.all.groups.push_back({reader.place(spec), std::move(group)});
}

bool readGrafanaResource(const ImportReader &reader, const YamlValue &root)
{
    const QString kind = root["kind"].text().value_or(QString());
    const YamlValue metadata = root["metadata"], spec = root["spec"];
    if (kind == "AlertRule"_L1 || kind == "RecordingRule"_L1)
        readRuleResource(reader, metadata, spec);
    else if (kind == "GrafanaAlertRuleGroup"_L1)
        readGrafanaGroup(reader, spec, metadata["name"]);
    else if (kind == "GrafanaContactPoint"_L1)
        readGrafanaContactPoint(reader, spec, firstTextAmong(reader, {spec["name"], metadata["name"]}));
    else if (kind == "GrafanaNotificationPolicy"_L1)
        readImportedTree(reader, spec["route"]);
    else if (kind == "GrafanaMuteTiming"_L1 || kind == "TimeInterval"_L1)
        reader.add(reader.all.muteTimings, spec, readYamlMuteTiming(spec));
    else if (kind == "GrafanaNotificationTemplate"_L1)
        reader.add(reader.all.templates, spec, readYamlTemplate(spec));
    else
        return false;
    return true;
}

bool readGrafanaResponse(const ImportReader &reader, const YamlValue &root)
{
    const bool isNamed = root["name"].exists();
    if (root["data"].isList() && root["title"].exists()) {
        ImportedGroup group{reader.text(root["folderUID"]), firstTextAmong(reader, {root["ruleGroup"], root["title"]})};
        reader.add(group.rules, root, readYamlRule(root, group.name, reader.all.behaviour));
        reader.all.groups.push_back({reader.place(root), std::move(group)});
    } else if (anyRuleHas(root, "data")) {
        readGrafanaGroup(reader, root, root["title"]);
    } else if (isNamed && (root["receivers"].exists() || root["settings"].exists())) {
        readGrafanaContactPoint(reader, root, reader.text(root["name"]));
    } else if (isNamed && root["time_intervals"].exists()) {
        reader.add(reader.all.muteTimings, root, readYamlMuteTiming(root));
    } else if (isNamed && root["template"].exists()) {
        reader.add(reader.all.templates, root, readYamlTemplate(root));
    } else if (root["receiver"].exists() && !root["route"].exists()) {
        readImportedTree(reader, root);
    } else if (readAlertmanagerDocument(reader, root["alertmanager_config"])) {
        for (const auto &[name, text] : root["template_files"].members())
            reader.all.templates.push_back({reader.place(text), {name, reader.text(text).toStdString(), {}}});
    } else {
        return readRulerFolders(reader, root);
    }
    return true;
}

} // namespace

bool readGrafanaDocument(const ImportReader &reader, const YamlValue &root)
{
    if (!isProvisioningDocument(root))
        return readGrafanaResource(reader, root) || readGrafanaResponse(reader, root);
    readProvisioningDocument(reader, root.unescaped());
    return true;
}

} // namespace mdash
