#pragma once

#include "features/alerting/integrationtypes/integrationtree.h"

namespace mdash {

// The private settings of an integration are those that are not declared as secrets, but often hold one: URLs, pairs such as headers, and
// unknown settings. Editors see them. Everyone else sees only the parts that are known to be harmless.

/// The JSON of a setting, with `[REDACTED]` for all but the origin of a URL and the names of pairs. Other known settings are unchanged.
[[nodiscard]] std::string concealedSetting(const IntegrationType &type, const std::string &name, const JsonValue &value);
/// The JSON of @p sent with each redacted part taken from @p stored. Nullopt if a part is not a redacted form of what is stored.
[[nodiscard]] std::optional<std::string> restoredSetting(const IntegrationType &type, const std::string &name, const JsonValue &sent,
                                                         const JsonValue &stored);

} // namespace mdash
