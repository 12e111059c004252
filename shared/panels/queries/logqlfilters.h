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

/// @p query with @p matchers in each of its log expressions. Where a parser may create the label, the matcher becomes a label filter
/// after it. Otherwise, and for a label that the stream selector already has, it goes into the selector.
[[nodiscard]] std::string withLogQlMatchers(std::string_view query, const std::vector<LogQlMatcher> &matchers);

} // namespace mdash
