#pragma once

#include "features/alerting/routing/integrationdraft.h"
#include "features/alerting/rules/alertrule.h"
#include "features/yaml/yamlvalue.h"

namespace mdash {

// The parts of alerting as files have them, for provisioning and import. Each fails with InvalidInput that names the member.

/// Names with JSON texts.
using RawMembers = std::vector<std::pair<std::string, std::string>>;

/// @p replaced count instead of the members that @p yaml has.
[[nodiscard]] Result<AlertRule> readYamlRule(const YamlValue &yaml, const QString &group, Behaviour behaviour,
                                             const RawMembers &replaced = {});
[[nodiscard]] Result<NotificationPolicy> readYamlPolicy(const YamlValue &yaml);
[[nodiscard]] Result<MuteTiming> readYamlTiming(const YamlValue &yaml);
[[nodiscard]] Result<MessageTemplate> readYamlTemplate(const YamlValue &yaml);
[[nodiscard]] Result<IntegrationDraft> readYamlIntegration(const YamlValue &yaml);
[[nodiscard]] Result<IntegrationDraft> readIntegrationText(const std::string &json);
[[nodiscard]] Result<Millis> readYamlDuration(const YamlValue &yaml, Millis fallback);

/// 24 hex digits that are the same wherever and whenever they are made of @p parts.
[[nodiscard]] QString uidMadeOf(const QStringList &parts);

} // namespace mdash
