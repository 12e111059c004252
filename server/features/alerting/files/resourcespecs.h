#pragma once

#include "features/alerting/files/alertingyaml.h"

namespace mdash {

// The `spec` of Grafana's alerting resources, for /apis and for imported manifests. Readers fail with InvalidInput that names the field.

/// Of an AlertRule or a RecordingRule. Does not read `trigger`, which belongs to the group.
[[nodiscard]] Result<AlertRule> readRuleSpec(const YamlValue &spec, const QString &uid, const QString &group);
[[nodiscard]] std::string ruleSpecOf(const AlertRule &rule);
[[nodiscard]] Result<NotificationPolicy> readTreeSpec(const YamlValue &spec);
[[nodiscard]] std::string treeSpecOf(const NotificationPolicy &tree);
[[nodiscard]] Result<InhibitRule> readInhibitionSpec(const YamlValue &spec);
[[nodiscard]] std::string inhibitionSpecOf(const InhibitRule &rule);
[[nodiscard]] Result<NotificationTemplate> readTemplateSpec(const YamlValue &spec);

} // namespace mdash
