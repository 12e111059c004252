#pragma once

#include <string>
#include <string_view>

namespace mdash {

/// The scheme, host and port with which @p url starts, without user info. Empty if it does not start with a fixed host.
[[nodiscard]] std::string originOfUrl(std::string_view url);

/// Returns @p url if it is only an origin. Otherwise returns the origin, if there is one, with @p mask in place of everything else.
[[nodiscard]] std::string withOnlyOrigin(std::string_view url, std::string_view mask);

} // namespace mdash
