#pragma once

#include <string>
#include <string_view>

namespace mdash {

/// Replaces a secret in output. In input it means "keep the stored value".
inline constexpr std::string_view redacted = "[REDACTED]";

/// Whether a query parameter, header or setting of this name usually holds a credential: `token`, `sig`, `X-Api-Key`.
[[nodiscard]] bool isCredentialName(std::string_view name);

/// Replaces the user info and the credential parameter values of each URL in @p text with @p mask. The rest is unchanged.
[[nodiscard]] std::string withoutUrlCredentials(std::string_view text, std::string_view mask = redacted);

} // namespace mdash
