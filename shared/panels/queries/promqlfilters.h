#pragma once

#include <string>
#include <string_view>

namespace mdash {

/// @p query, in PromQL or MetricsQL, with @p matchers in each selector.
[[nodiscard]] std::string withPromQlMatchers(std::string_view query, std::string_view matchers);

} // namespace mdash
