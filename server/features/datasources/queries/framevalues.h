#pragma once

#include "base/json.h"
#include "frames/frame.h"

namespace mdash {

/// Formats a cell as a variable option: times as epoch milliseconds, booleans as `true` and `false`. The cell must not be null.
[[nodiscard]] std::string optionTextAt(const Column &column, std::size_t row);

/// Returns a variable's options, each a NamedValue. Uses the columns that @p meta names in `textField` and `valueField`, otherwise `__text`
/// and `__value`, otherwise all cells. Fails with InvalidInput if @p table has none of the columns that @p meta names.
[[nodiscard]] Result<std::vector<std::string>> optionsInTable(const Frame &table, const JsonValue &meta);

} // namespace mdash
