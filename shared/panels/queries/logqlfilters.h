#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

struct LogQlMatcher
{
    std::string label;
    std::string text; // such as level="error"
};

/// Adds @p matchers to each log expression of @p query. If a parser may create the label, the matcher becomes a label filter after the
/// parser. Otherwise, or if the stream selector already has the label, it is added to the selector.
[[nodiscard]] std::string withLogQlMatchers(std::string_view query, const std::vector<LogQlMatcher> &matchers);

} // namespace mdash
