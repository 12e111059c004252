#include "features/alerting/import/grafanafile.h"

#include "api/describedjson.h"
#include "features/alerting/import/alertmanagerfile.h"
#include "features/alerting/rules/alertrulejson.h"
#include "features/provisioning/yamlfields.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString firstTextAmong(const ImportReading &reading, std::initializer_list<YamlValue> values)
{
    const auto found = std::ranges::find_if(values, &YamlValue::exists);
    return found == values.end() ? QString() : reading.text(*found);
}

bool anyRuleHas(const YamlValue &group, const char *member)
{
    return std::ranges::any_of(group["rules"].elements(), [&](const YamlValue &rule) { return rule[member].exists(); });
}

void readGrafanaGroup(const ImportReading &reading, const YamlValue &yaml, const YamlValue &otherName)
{
    ImportedGroup group{firstTextAmong(reading, {yaml["folder"], yaml["folderUid"], yaml["folderRef"]}),
                        firstTextAmong(reading, {yaml["name"], otherName}), reading.duration(yaml["interval"])};
    if (reading.all.behaviour == Behaviour::Current)
        group.folderUid = reading.text(yaml["folderUid"]);
    for (const YamlValue &rule : reading.list(yaml["rules"]))
        reading.add(group.rules, rule, readYamlRule(rule, group.name, reading.all.behaviour));
    reading.all.groups.push_back({reading.place(yaml), std::move(group)});
}

/// `{folder: [group]}` of the ruler API.
bool readRulerFolders(const ImportReading &reading, const YamlValue &root)
{
    bool isOne = false;
    for (const auto &[folder, groups] : root.members()) {
        for (const YamlValue &yaml : groups.elements()) {
            if (!anyRuleHas(yaml, "grafana_alert"))
                continue;
            isOne = true;
            const auto json = yaml.json().and_then([](const std::string &text) { return JsonDocument::parse(text); });
            const auto read = json.and_then([](const JsonDocument &document) { return readRulerGroup(document.root()); });
            reading.add(reading.all.groups, yaml, read.map([&, title = folder](const AlertRuleGroup &from) {
                ImportedGroup group{title, from.name, from.interval};
                for (const AlertRule &rule : from.rules)
                    group.rules.push_back({reading.place(yaml), rule});
                return group;
            }));
        }
    }
    return isOne;
}

/// With its integrations in `receivers`, or one of them by itself, as the API lists them.
void readGrafanaContactPoint(const ImportReading &reading, const YamlValue &yaml, const QString &name)
{
    auto &points = reading.all.contactPoints;
    if (points.empty() || points.back().value.name != name || points.back().place.file != reading.file)
        points.push_back({reading.place(yaml), {name}});
    for (const YamlValue &each : yaml["type"].exists() ? std::vector{yaml} : reading.list(yaml["receivers"])) {
        if (each["valuesFrom"].exists())
            reading.leaveOut(each["valuesFrom"], u"expected the values themselves in settings"_s);
        readImportedIntegration(reading, points.back().value, each);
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

void readProvisioningDocument(const ImportReading &reading, const YamlValue &root)
{
    for (const auto &[member, value] : root.members()) {
        if (member == "apiVersion"_L1)
            continue;
        for (const YamlValue &each : reading.list(value)) {
            if (member == "groups"_L1)
                readGrafanaGroup(reading, each, each["title"]);
            else if (member == "contactPoints"_L1)
                readGrafanaContactPoint(reading, each, reading.text(each["name"]));
            else if (member == "policies"_L1)
                readImportedTree(reading, each);
            else if (member == "muteTimes"_L1)
                reading.add(reading.all.timings, each, readYamlTiming(each));
            else if (member == "templates"_L1)
                reading.add(reading.all.templates, each, readYamlTemplate(each));
            else
                reading.leaveOut(each, u"an import adds groups, contactPoints, policies, muteTimes and templates, and deletes nothing"_s);
        }
    }
}

/// `data` of a rule whose resource has its queries by refId; @p source becomes the refId of its result.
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
    constexpr std::pair<const char *, const char *> spellings[] = {{"receiver", "receiver"},
                                                                   {"groupBy", "group_by"},
                                                                   {"groupWait", "group_wait"},
                                                                   {"groupInterval", "group_interval"},
                                                                   {"repeatInterval", "repeat_interval"},
                                                                   {"muteTimeIntervals", "mute_time_intervals"},
                                                                   {"activeTimeIntervals", "active_time_intervals"}};
    RawMembers route;
    for (const auto &[theirs, ours] : spellings) {
        if (settings[theirs].exists())
            route.emplace_back(ours, fields.take(settings[theirs].textual().json(), std::string("null")));
    }
    return route.empty() ? "null" : withMembersOfObject("{}", route);
}

void readRuleResource(const ImportReading &reading, const YamlValue &metadata, const YamlValue &spec)
{
    ImportedGroup group{firstTextAmong(reading, {metadata["annotations"]["grafana.app/folder"], metadata["labels"]["grafana.app/folder"]}),
                        firstTextAmong(reading, {metadata["labels"]["grafana.com/group"], metadata["name"], spec["title"]}),
                        reading.duration(spec["trigger"]["interval"])};
    YamlFields fields(spec);
    QString source;
    RawMembers rule{{"data", resourceQueriesJson(fields, source)},
                    {"uid", jsonOf(reading.text(metadata["name"]))},
                    {"notification_settings", resourceRouteJson(fields, spec["notificationSettings"])}};
    rule.emplace_back("condition", jsonOf(source));
    if (spec["metric"].exists()) {
        const std::map<std::string, QString> record{
            {"metric", fields.text("metric")}, {"from", source}, {"target_datasource_uid", fields.text("targetDatasourceUID")}};
        rule.emplace_back("record", jsonOf(record));
    }
    reading.add(group.rules, spec,
                fields.finish(true).and_then([&](bool) { return readYamlRule(spec, group.name, reading.all.behaviour, rule); }));
    reading.all.groups.push_back({reading.place(spec), std::move(group)});
}

bool readGrafanaResource(const ImportReading &reading, const YamlValue &root)
{
    const QString kind = root["kind"].text().value_or(QString());
    const YamlValue metadata = root["metadata"], spec = root["spec"];
    if (kind == "AlertRule"_L1 || kind == "RecordingRule"_L1)
        readRuleResource(reading, metadata, spec);
    else if (kind == "GrafanaAlertRuleGroup"_L1)
        readGrafanaGroup(reading, spec, metadata["name"]);
    else if (kind == "GrafanaContactPoint"_L1)
        readGrafanaContactPoint(reading, spec, firstTextAmong(reading, {spec["name"], metadata["name"]}));
    else if (kind == "GrafanaNotificationPolicy"_L1)
        readImportedTree(reading, spec["route"]);
    else if (kind == "GrafanaMuteTiming"_L1 || kind == "TimeInterval"_L1)
        reading.add(reading.all.timings, spec, readYamlTiming(spec));
    else if (kind == "GrafanaNotificationTemplate"_L1)
        reading.add(reading.all.templates, spec, readYamlTemplate(spec));
    else
        return false;
    return true;
}

bool readGrafanaAnswer(const ImportReading &reading, const YamlValue &root)
{
    const bool isNamed = root["name"].exists();
    if (root["data"].isList() && root["title"].exists()) {
        ImportedGroup group{reading.text(root["folderUID"]), firstTextAmong(reading, {root["ruleGroup"], root["title"]})};
        reading.add(group.rules, root, readYamlRule(root, group.name, reading.all.behaviour));
        reading.all.groups.push_back({reading.place(root), std::move(group)});
    } else if (anyRuleHas(root, "data")) {
        readGrafanaGroup(reading, root, root["title"]);
    } else if (isNamed && (root["receivers"].exists() || root["settings"].exists())) {
        readGrafanaContactPoint(reading, root, reading.text(root["name"]));
    } else if (isNamed && root["time_intervals"].exists()) {
        reading.add(reading.all.timings, root, readYamlTiming(root));
    } else if (isNamed && root["template"].exists()) {
        reading.add(reading.all.templates, root, readYamlTemplate(root));
    } else if (root["receiver"].exists() && !root["route"].exists()) {
        readImportedTree(reading, root);
    } else if (readAlertmanagerDocument(reading, root["alertmanager_config"])) {
        for (const auto &[name, text] : root["template_files"].members())
            reading.all.templates.push_back({reading.place(text), {name, reading.text(text).toStdString(), {}}});
    } else {
        return readRulerFolders(reading, root);
    }
    return true;
}

} // namespace

bool readGrafanaDocument(const ImportReading &reading, const YamlValue &root)
{
    if (!isProvisioningDocument(root))
        return readGrafanaResource(reading, root) || readGrafanaAnswer(reading, root);
    readProvisioningDocument(reading, root.unescaped());
    return true;
}

} // namespace mdash
