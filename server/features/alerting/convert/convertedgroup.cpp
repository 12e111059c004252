#include "features/alerting/convert/convertedgroup.h"

#include "api/codec/describedjson.h"
#include "base/prometheusduration.h"
#include "base/try.h"
#include "features/alerting/import/importfiles.h"
#include "features/alerting/import/prometheusfile.h"
#include "features/alerting/rules/alertrulecheck.h"
#include "features/alerting/rules/alertruledefinition.h"

#include <QSet>
#include <QUuid>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr char postedRuleSetting[] = "prometheus_rule", postedGroupSetting[] = "prometheus_group";

void applyConversionOptions(AlertRule &rule, const ConversionOptions &options)
{
    rule.data.front().datasourceUid = options.sourceUid.toStdString();
    if (const auto uid = rule.labels.find("__grafana_alert_rule_uid__"); uid != rule.labels.end())
        rule.uid = QString::fromStdString(uid->second);
    rule.labels.insert(options.extraLabels.begin(), options.extraLabels.end());
    RawMembers settings;
    if (const std::string_view record = rawMember(rule.otherSettings, "record"); !record.empty()) {
        rule.isPaused = options.pausesRecordingRules;
        settings.emplace_back("record", withMembersOfObject(record, {{"target_datasource_uid", jsonOf(options.targetUid)}}));
    } else {
        rule.isPaused = options.pausesAlertRules;
        rule.labels["__converted_prometheus_rule__"] = "true";
        if (!options.notificationSettings.empty())
            settings.emplace_back("notification_settings", options.notificationSettings);
    }
    rule.otherSettings = withMembersOfObject(rule.otherSettings, settings);
}

/// mimirtool compares these with its file, so they are read back as they were sent.
Result<std::string> postedGroupFields(const YamlValue &yaml)
{
    RawMembers fields;
    for (const char *name : {"interval", "query_offset", "labels"}) {
        const std::string value = TRY(yaml[name].textual().json());
        if (yaml[name].exists())
            fields.emplace_back(name, value);
    }
    return withMembersOfObject("{}", fields);
}

QString uidAtPosition(OrgId orgId, const AlertRuleGroup &group, std::size_t position)
{
    static const QUuid oidNamespace(u"6ba7b812-9dad-11d1-80b4-00c04fd430c8"); // RFC 9562
    const QStringList parts{QString::number(orgId.value), group.folderUid, group.name, QString::number(position)};
    return QUuid::createUuidV5(oidNamespace, parts.join(u'|').toUtf8()).toString(QUuid::WithoutBraces);
}

} // namespace

Result<AlertRuleGroup> convertPrometheusGroup(const YamlValue &yaml, const ConversionOptions &options, const MemoryCharge &memory)
{
    TRY(chargeImported(memory, yaml));
    ImportedGroup read = TRY(readWholePrometheusGroup(yaml));
    const auto interval = std::chrono::ceil<std::chrono::seconds>(read.interval == Millis(0) ? std::chrono::minutes(1) : read.interval);
    const auto offset = yaml["query_offset"].exists() ? std::chrono::seconds(0) : options.queryOffset;
    const std::string groupFields = TRY(postedGroupFields(yaml));
    AlertRuleGroup group{{}, {}, read.name, interval, {}};
    for (const YamlValue &posted : yaml["rules"].elements()) {
        AlertRule rule = std::move(read.rules.at(group.rules.size()).value);
        rule.group = group.name;
        rule.data.front().from += offset;
        rule.data.front().to += offset;
        applyConversionOptions(rule, options);
        readDashboardLink(rule);
        if (!options.isEditable) {
            const std::string original = TRY(posted.textual().json());
            RawMembers metadata{{postedRuleSetting, original}};
            if (group.rules.empty())
                metadata.emplace_back(postedGroupSetting, groupFields);
            rule.otherSettings = withMembersOfObject(rule.otherSettings, {{"metadata", withMembersOfObject("{}", metadata)}});
        }
        TRY(memory.add(3 * definitionOf(rule).size())); // with its copies of what the group and the request set
        group.rules.push_back(std::move(rule));
    }
    TRY(checkAlertGroup(group));
    return group;
}

void assignConvertedUids(OrgId orgId, AlertRuleGroup &group, const std::vector<AlertRule> &stored)
{
    QSet<QString> taken;
    for (const AlertRule &rule : group.rules)
        taken.insert(rule.uid);
    const auto offer = [&](AlertRule &rule, const QString &uid) {
        if (rule.uid.isEmpty() && !taken.contains(uid))
            taken.insert(rule.uid = uid);
    };
    for (const bool comparesLabels : {true, false}) { // rules often differ only in their severity
        for (AlertRule &rule : group.rules) {
            for (const AlertRule &other : stored) {
                if (other.title == rule.title && (!comparesLabels || other.labels == rule.labels))
                    offer(rule, other.uid);
            }
        }
    }
    for (const AlertRule &rule : stored) // a new rule must not inherit the silences and history of a deleted one
        taken.insert(rule.uid);
    std::size_t position = 0;
    for (std::size_t i = 0; i < group.rules.size(); ++i) {
        for (position = std::max(position, i); group.rules[i].uid.isEmpty(); ++position)
            offer(group.rules[i], uidAtPosition(orgId, group, position));
    }
}

void writePrometheusGroup(JsonWriter &json, const AlertRuleGroup &group)
{
    json.beginObject().member("name", group.name);
    const auto posted = JsonDocument::parse(
        group.rules.empty() ? "" : rawMember(rawMember(group.rules.front().otherSettings, "metadata"), postedGroupSetting));
    if (!posted || posted->root()["interval"].exists() || group.interval != std::chrono::minutes(1))
        json.member("interval", formatPrometheusDuration(group.interval));
    for (const auto &[name, value] : posted ? posted->root().members() : std::vector<JsonMember>()) {
        if (name != "interval")
            json.rawMember(name, value.json());
    }
    json.key("rules").beginArray();
    for (const AlertRule &rule : group.rules)
        json.raw(rawMember(rawMember(rule.otherSettings, "metadata"), postedRuleSetting));
    json.endArray().endObject();
}

} // namespace mdash
