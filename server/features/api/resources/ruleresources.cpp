#include "base/try.h"
#include "features/alerting/alertingfeature.h"
#include "features/alerting/files/resourcespecs.h"
#include "features/alerting/rules/alertrulecheck.h"
#include "features/api/resources/alertingresource.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

AlertingResource resourceOfRule(const AlertRule &rule)
{
    return {rule.uid, rule.title, rule.provenance, ruleSpecOf(rule), QString::number(rule.version), rule.folderUid, rule.group};
}

/// Keeps what a spec cannot express: some settings, and the order of the queries.
void keepUnlistedParts(AlertRule &rule, const AlertRule &stored)
{
    const bool hasRouting = rule.otherSettings.find("\"notification_") != std::string::npos;
    for (const std::string name : {"notification_routes", "alert_name", "metadata"}) {
        if (const std::string value(rawMember(stored.otherSettings, name));
            !value.empty() && !(hasRouting && name == "notification_routes"))
            rule.otherSettings = withMembersOfObject(rule.otherSettings, {{name, value}});
    }
    std::ranges::stable_sort(rule.data, {},
                             [&](const AlertQuery &query) { return std::ranges::find(stored.data, query.refId, &AlertQuery::refId); });
}

struct RuleResources
{
    [[nodiscard]] Result<std::vector<AlertingResource>> list(const ResourceCall &call) const
    {
        std::vector<AlertingResource> all;
        TRY(alerting.groups.forEach(call.caller, {.uid = call.name}, [&](const AlertRuleGroup &group) {
            for (const AlertRule &rule : group.rules) {
                if (isRecordingRule(rule) == isRecording)
                    all.push_back(resourceOfRule(rule));
            }
        }));
        return all;
    }

    /// A new rule without a group gets one of its own, because each rule has its own interval here.
    [[nodiscard]] Result<AlertingKind::Save> read(const AlertingWrite &write, const ResourceBody &body, const YamlValue &spec) const
    {
        const QString uid = body.name.isEmpty() ? randomUid() : body.name;
        AlertRule rule = TRY(readRuleSpec(spec, uid, body.labels.value(ruleGroupLabel, write.present ? write.present->group : uid)));
        const Millis interval = TRY(readYamlDuration(spec["trigger"]["interval"], std::chrono::minutes(1)));
        rule.folderUid = body.folder.isEmpty() ? body.labels.value(folderAnnotation) : body.folder;
        if (rule.folderUid.isEmpty())
            return resourceInvalid(u"metadata.annotations"_s, u"expected the UID of a folder in grafana.app/folder"_s);
        if (isRecordingRule(rule) != isRecording)
            return resourceInvalid(u"spec.metric"_s, u"expected in a RecordingRule, and only there"_s);
        rule.interval = std::chrono::duration_cast<std::chrono::seconds>(interval);
        TRY(checkGroupInterval(rule.interval));
        return [*this, &write, rule] { return save(write, rule); };
    }

    [[nodiscard]] Result<AlertingResource> save(const AlertingWrite &write, AlertRule rule) const
    {
        const Principal &caller = write.call.caller;
        RuleSaveOptions options{.groupInterval = rule.interval};
        if (write.call.isDryRun)
            options.beforeWrite = endOfDryRun;
        if (write.present) {
            const AlertRule stored = TRY(alerting.rules.find(caller, rule.uid));
            keepUnlistedParts(rule, stored);
            options.knownVersion = write.present->version.toInt();
        } else {
            TRY(quotas.requireRoom(caller, u"alert_rule"_s));
        }
        const auto saved = write.present ? alerting.rules.update(caller, rule, write.changedBy, options)
                                         : alerting.rules.create(caller, rule, write.changedBy, options);
        if (!saved && saved.error().messageId == "alerting.uidTaken"_L1)
            return resourceExists(write.call.type.group(), rule.uid);
        return !saved && saved.error() == endOfDryRun().value() ? resourceOfRule(rule) : saved.map(resourceOfRule);
    }

    [[nodiscard]] Result<void> remove(const AlertingWrite &write) const
    {
        const AlertRule rule = TRY(alerting.rules.find(write.call.caller, write.call.name));
        return write.call.isDryRun ? alerting.folders.require(write.call.caller, rule, Right::Edit)
                                   : alerting.rules.remove(write.call.caller, rule.uid, write.changedBy);
    }

    AlertingWorker &alerting;
    QuotasService &quotas;
    bool isRecording;
};

} // namespace

std::vector<AlertingKind> ruleKinds(AlertingWorker &alerting, QuotasService &quotas)
{
    std::vector<AlertingKind> kinds;
    for (const bool isRecording : {false, true}) {
        const RuleResources rules{alerting, quotas, isRecording};
        kinds.push_back({isRecording ? "RecordingRule" : "AlertRule", "alert-rule", "alert.rules",
                         std::bind_front(&RuleResources::list, rules), std::bind_front(&RuleResources::read, rules),
                         std::bind_front(&RuleResources::remove, rules)});
    }
    return kinds;
}

} // namespace mdash
