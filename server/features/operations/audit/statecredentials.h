#pragma once

#include <string>
#include <string_view>

namespace mdash {

inline constexpr std::string_view hiddenInAudit = "[hidden]";

/// Hides the credentials in the JSON @p state: the strings and long numbers at or below a field that isCredentialName() accepts, and the
/// values of such names in URLs, `name: value` lines, `{"name", "value"}` pairs and JSON inside a string.
[[nodiscard]] std::string withoutStateCredentials(std::string_view state);

} // namespace mdash
