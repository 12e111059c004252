#pragma once

#include "base/json.h"
#include "features/alerting/integrationtypes/integrationtypes.h"

#include <functional>
#include <map>
#include <optional>

namespace mdash {

// The JSON of an integration's settings as a tree. A leaf is identified by its path, such as `hmacConfig.header`, whether the JSON has that
// as one name or as nested objects.

/// Returns the JSON to write for a leaf, or nullopt to omit it.
using SettingChange = std::function<std::optional<std::string>(const std::string &name, const JsonValue &value)>;
[[nodiscard]] std::string changedSettings(const IntegrationType &type, const JsonValue &settings, const SettingChange &change);
/// The same for @p settings as stored.
[[nodiscard]] std::string changedSettings(const IntegrationType &type, std::string_view settings, const SettingChange &change);

/// The JSON of each leaf, by name.
[[nodiscard]] std::map<std::string, std::string> settingLeaves(const IntegrationType &type, std::string_view settings);

/// @p settings with the leaf @p name set to @p json. A known option goes into nested objects, and an unknown name is not split.
[[nodiscard]] std::string withSetting(const IntegrationType &type, std::string_view settings, const std::string &name,
                                      const std::string &json);

} // namespace mdash
