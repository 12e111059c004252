#pragma once

#include "base/memorybudget.h"
#include "features/alerting/rules/alertrulejson.h"
#include "platform/yaml/yamlvalue.h"

namespace mdash {

/// What a request to /api/convert sets for all its rules.
struct ConversionOptions
{
    QString sourceUid;
    QString targetUid{}; // of recording rules
    std::chrono::seconds queryOffset{0}; // unless the group has one
    bool pausesAlertRules = false, pausesRecordingRules = false;
    bool isEditable = false; // the rules get no provenance, and cannot be read back as Prometheus rules
    Labels extraLabels{};
    std::string notificationSettings{}; // a JSON object, or empty
};

/// A Prometheus rule group as Grafana converts it, without a folder. Only rules that name their own uid have one.
[[nodiscard]] Result<AlertRuleGroup> convertPrometheusGroup(const YamlValue &yaml, const ConversionOptions &options,
                                                            const MemoryCharge &memory);

/// Gives each rule without a uid that of its counterpart in @p stored, so that its alerts continue when it moves in the group. A new rule
/// gets the uid that Grafana derives from its position, if that is free.
void assignConvertedUids(OrgId orgId, AlertRuleGroup &group, const std::vector<AlertRule> &stored);

/// Writes a group of converted rules as they were posted.
void writePrometheusGroup(JsonWriter &json, const AlertRuleGroup &group);

} // namespace mdash
