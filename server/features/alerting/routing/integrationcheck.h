#pragma once

#include "features/alerting/routing/integrationsettings.h"

namespace mdash {

/// Checks that each setting of a new or changed integration has a valid value. Fails with InvalidInput
/// that names the setting and, for a template, the line.
[[nodiscard]] Result<void> checkSettingValues(const IntegrationSettings &settings);

/// Fails with InvalidInput if labels could decide which host gets the integration's credentials.
[[nodiscard]] Result<void> checkHostIsFixed(const IntegrationSettings &settings);
/// Why nothing can be sent with @p settings, or empty.
[[nodiscard]] UserText settingsProblem(const IntegrationSettings &settings);

// For the checks of a type:
[[nodiscard]] tl::unexpected<Error> invalidSetting(std::string_view name, const UserText &expected, std::string_view got);
/// Unless @p text is a template, it must be one of @p words.
[[nodiscard]] Result<void> checkSettingWord(std::string_view name, std::string_view text, std::string_view words);
[[nodiscard]] bool hasTemplatedHost(std::string_view url);

} // namespace mdash
