#pragma once

#include "base/usertext.h"

#include <QString>

#include <optional>
#include <string_view>

namespace mdash {

/// Returns the first syntax error in @p text, such as `line 3, column 7: expected a value`, or nothing if it is valid JSON with at most @p
/// maxDepth levels. Never quotes the text, which may contain secrets. Slower than parsing, so call it only after the parser has failed.
[[nodiscard]] std::optional<UserText> firstJsonSyntaxError(std::string_view text, std::size_t maxDepth);

} // namespace mdash
