#include "features/alerting/import/grafanafile.h"

#include "api/codec/describedjson.h"
#include "features/alerting/files/resourcespecs.h"
#include "features/alerting/import/alertmanagerfile.h"
#include "features/alerting/routing/policytrees.h"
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
    group.folderUid = reader.text(yaml["folderUid"]);
    for (const YamlValue &rule : reader.list(yaml["rules"]))
        reader.add(group.rules, rule, readYamlRule(rule, group.name));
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

void addImportedTree(const ImportReader &reader, const YamlValue &yaml, const QString &name, const Result<NotificationPolicy> &tree)
{
    if (tree && isDefaultTreeName(name) && !reader.all.tree)
        reader.all.tree = {reader.place(yaml), *tree};
    else
        reader.add(reader.all.namedTrees, yaml, tree.map(std::bind_front(asNamedTree, name)));
}

void readProvisionedPolicy(const ImportReader &reader, const YamlValue &yaml, bool isAlone)
{
    const QString name = reader.text(yaml["name"]);
    if (!isDefaultTreeName(name) && (!isAlone || reader.all.tree))
        return addImportedTree(reader, yaml, name, readYamlPolicy(yaml));
    readImportedTree(reader, yaml);
    if (!isDefaultTreeName(name) && reader.all.tree)
        reader.all.treeName = name;
}

bool isProvisioningDocument(const YamlValue &root)
{
    const auto groups = root["groups"].elements();
    if (std::ranges::any_of(groups, [](const YamlValue &group) { return anyRuleHas(group, "data") || anyRuleHas(group, "condition"); }))
        return true;
    return groups.empty() &&
           (root["apiVersion"].integer(0).value_or(0) > 0 || root["contactPoints"].exists() || root["policies"].exists() ||
            root["policyTrees"].exists() || root["muteTimes"].exists() || root["inhibitionRules"].exists());
}

void readProvisionedInhibitions(const ImportReader &reader, const YamlValue &item)
{
    const auto rules = readYamlInhibitionRules(item);
    if (!rules)
        return reader.skip(item, rules.error().detail);
    std::ranges::copy(*rules, std::back_inserter(reader.all.inhibitRules));
}

/// Reads an item of `otherSettings`, which only the export of all alerting has.
void readExportedSetting(const ImportReader &reader, const YamlValue &item)
{
    if (const Millis timeout = reader.duration(item["resolveTimeout"]); timeout > Millis(0))
        reader.all.resolveTimeout = {reader.place(item), timeout};
    if (const QString uid = reader.text(item["externalAlertmanager"]); !uid.isEmpty())
        reader.skip(item, userText("import.lacksForwarding", u"the forwarding of alerts to the external Alertmanager \"%1\""_s, uid));
    if (const QString name = reader.text(item["inShadowMode"]); !name.isEmpty())
        reader.skip(item, userText("import.lacksShadowMode", u"the shadow mode that keeps \"%1\" from sending notifications"_s, name));
}

void readProvisioningDocument(const ImportReader &reader, const YamlValue &root)
{
    const QStringList sections{u"groups"_s,    u"contactPoints"_s, u"policies"_s,        u"policyTrees"_s,
                               u"muteTimes"_s, u"templates"_s,     u"inhibitionRules"_s, u"otherSettings"_s};
    for (const auto &[member, value] : root.members()) {
        if (member == "apiVersion"_L1)
            continue;
        if (!sections.contains(member) && value.exists() && !value.list()) {
            reader.skip(value, value.asUnread(sections + QStringList{u"apiVersion"_s}).text());
            continue;
        }
        for (const YamlValue &each : reader.list(value)) {
            each.accept("orgId"); // the import has its own
            if (member == "groups"_L1)
                readGrafanaGroup(reader, each, each["title"]);
            else if (member == "contactPoints"_L1)
                readGrafanaContactPoint(reader, each, reader.text(each["name"]));
            else if (member == "policies"_L1)
                readProvisionedPolicy(reader, each, value.elements().size() == 1);
            else if (member == "policyTrees"_L1)
                reader.add(reader.all.namedTrees, each, readYamlNamedTree(each));
            else if (member == "muteTimes"_L1)
                reader.add(reader.all.muteTimings, each, readYamlMuteTiming(each));
            else if (member == "templates"_L1)
                reader.add(reader.all.templates, each, readYamlTemplate(each));
            else if (member == "inhibitionRules"_L1)
                readProvisionedInhibitions(reader, each);
            else if (member == "otherSettings"_L1)
                readExportedSetting(reader, each);
            else
                reader.skip(
                    each,
                    value.asUnread(sections).withDetails(userText(
                        "import.unsupportedSection",
                        u"only groups, contactPoints, policies, muteTimes, templates and inhibitionRules are imported, and nothing is deleted"_s)));
        }
        if (sections.contains(member))
            reader.recordUnreadKeys(value);
    }
}

void readRuleResource(const ImportReader &reader, const YamlValue &metadata, const YamlValue &spec)
{
    ImportedGroup group{firstTextAmong(reader, {metadata["annotations"]["grafana.app/folder"], metadata["labels"]["grafana.app/folder"]}),
                        firstTextAmong(reader, {metadata["labels"]["grafana.com/group"], metadata["name"], spec["title"]}),
                        reader.duration(spec["trigger"]["interval"])};
    reader.add(group.rules, spec, readRuleSpec(spec, reader.text(metadata["name"]), group.name));
    reader.all.groups.push_back({reader.place(spec), std::move(group)});
}

bool readNotificationResource(const ImportReader &reader, const QString &kind, const YamlValue &metadata, const YamlValue &spec)
{
    if (kind == "RoutingTree"_L1) {
        addImportedTree(reader, spec, reader.text(metadata["name"]), readTreeSpec(spec));
    } else if (kind == "TemplateGroup"_L1) {
        reader.add(reader.all.templates, spec, readTemplateSpec(spec));
    } else if (kind == "Receiver"_L1 && spec["title"].exists()) {
        reader.all.contactPoints.push_back({reader.place(spec), {reader.text(spec["title"])}});
        for (const YamlValue &each : reader.list(spec["integrations"]))
            readImportedIntegration(reader, reader.all.contactPoints.back().value, each);
    } else if (kind != "InhibitionRule"_L1) {
        return false;
    } else if (auto rule = readInhibitionSpec(spec)) {
        reader.all.inhibitRules.push_back(*std::move(rule));
    } else {
        reader.skip(spec, spec.withLine(rule.error().detail));
    }
    return true;
}

bool readGrafanaResource(const ImportReader &reader, const YamlValue &root)
{
    const QString kind = root["kind"].text().value_or(QString());
    const YamlValue metadata = root["metadata"], spec = root["spec"];
    spec.accept("instanceSelector allowCrossNamespaceImport resyncPeriod editable"); // for grafana-operator itself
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
    else if (!readNotificationResource(reader, kind, metadata, spec))
        return false;
    reader.recordUnreadKeys(spec);
    return true;
}

bool readGrafanaResponse(const ImportReader &reader, const YamlValue &root)
{
    const bool isNamed = root["name"].exists();
    if (root["data"].isList() && root["title"].exists()) {
        ImportedGroup group{reader.text(root["folderUID"]), firstTextAmong(reader, {root["ruleGroup"], root["title"]})};
        reader.add(group.rules, root, readYamlRule(root, group.name));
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
        return true;
    } else {
        return readRulerFolders(reader, root);
    }
    root.accept("orgId");
    reader.recordUnreadKeys(root);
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
