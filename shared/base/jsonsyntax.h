#pragma once

#include <QString>

#include <optional>
#include <string_view>

namespace mdash {

/// The first mistake in @p text, as `line 3, column 7: expected a value`; none if it is valid JSON of at most @p maxDepth levels. Never
/// quotes the text, which may hold secrets. Slower than parsing: call it only after the parser has failed.
[[nodiscard]] std::optional<QString> firstJsonMistake(std::string_view text, std::size_t maxDepth);

} // namespace mdash
