#pragma once

#include <string>
#include <string_view>

namespace mdash {

/// Stands for a secret in what people read, and means "keep the stored value" in what they send back.
inline constexpr std::string_view redacted = "[REDACTED]";

/// Whether a query parameter, header or setting of this name usually holds a credential: `token`, `sig`, `X-Api-Key`.
[[nodiscard]] bool isCredentialName(std::string_view name);

/// @p text with @p mask for the user info of each URL in it, and for the value of each credential parameter. The rest stays as it is.
[[nodiscard]] std::string withoutUrlCredentials(std::string_view text, std::string_view mask = redacted);

} // namespace mdash
