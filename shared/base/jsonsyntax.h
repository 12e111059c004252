#pragma once

#include "base/usertext.h"

#include <QString>

#include <optional>
#include <string_view>

namespace mdash {

/// Returns the first syntax error in @p text with its line and column, which simdjson does not report. Returns nothing if it is valid JSON
/// with at most @p maxDepth levels. Never quotes the text, which may contain secrets.
[[nodiscard]] std::optional<UserText> firstJsonSyntaxError(std::string_view text, std::size_t maxDepth);

} // namespace mdash
