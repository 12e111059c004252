#pragma once

#include "features/alerting/rules/rulesettings.h"

namespace mdash {

/// The label alertname of the rule's alerts.
[[nodiscard]] inline std::string alertNameOfRule(const AlertRule &rule)
{
    const auto settings = settingsOf(rule);
    return settings && !settings->alertName.empty() ? settings->alertName : rule.title.toStdString();
}

} // namespace mdash
