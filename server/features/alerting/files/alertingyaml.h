#pragma once

#include "features/alerting/routing/integrationdraft.h"
#include "features/alerting/rules/alertrule.h"
#include "platform/yaml/yamlvalue.h"

namespace mdash {

// Readers for the alerting objects in provisioning and import files. Each fails with InvalidInput that names the field.

/// Field names with their JSON values.
using RawMembers = std::vector<std::pair<std::string, std::string>>;

inline constexpr std::string_view yamlInhibitionKeys =
    "name equal source_matchers source_match source_match_re target_matchers target_match target_match_re";

/// The fields in @p replaced override those in @p yaml, which then has another format.
[[nodiscard]] Result<AlertRule> readYamlRule(const YamlValue &yaml, const QString &group, const RawMembers &replaced = {});
[[nodiscard]] Result<NotificationPolicy> readYamlPolicy(const YamlValue &yaml);
/// An item of `policyTrees`, as asNamedTree() returns it.
[[nodiscard]] Result<NotificationPolicy> readYamlNamedTree(const YamlValue &yaml);
[[nodiscard]] Result<MuteTiming> readYamlMuteTiming(const YamlValue &yaml);
[[nodiscard]] Result<NotificationTemplate> readYamlTemplate(const YamlValue &yaml);
/// An item of `inhibitionRules`. An unknown key in a rule is an error, because a rule that has lost its matchers inhibits everything.
[[nodiscard]] Result<std::vector<InhibitRule>> readYamlInhibitionRules(const YamlValue &item);
[[nodiscard]] Result<IntegrationDraft> readYamlIntegration(const YamlValue &yaml);
/// The `settings` of an integration as JSON, in which texts that look like numbers stay as they are written.
[[nodiscard]] Result<std::string> yamlIntegrationSettings(const YamlValue &yaml);
/// The secrets in `secureFields` keep their stored values.
void keepListedSecrets(IntegrationDraft &draft, const YamlValue &yaml);
/// integrationWarnings(), with the line and the nearest name of each unknown setting.
[[nodiscard]] UserTextList yamlIntegrationWarnings(const IntegrationDraft &draft, const YamlValue &yaml);
[[nodiscard]] Result<IntegrationDraft> readIntegrationText(const std::string &json);
enum class DurationUse { Wait, TimeRange };
[[nodiscard]] Result<Millis> readYamlDuration(const YamlValue &yaml, Millis fallback, DurationUse use = DurationUse::Wait);

/// 24 hex digits derived from @p parts, the same on every node and at any time.
[[nodiscard]] QString derivedUid(const QStringList &parts);

} // namespace mdash
