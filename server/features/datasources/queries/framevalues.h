#pragma once

#include "base/json.h"
#include "frames/frame.h"

namespace mdash {

/// A cell as a variable's option has it: times in epoch milliseconds, booleans as `true` and `false`. The cell is not null.
[[nodiscard]] std::string optionTextAt(const Column &column, std::size_t row);

/// The options of a variable, each a NamedValue: of the columns that @p meta names as `textField` and `valueField`, else of `__text` and
/// `__value`, else all cells. Fails with InvalidInput if @p table has none of the columns that @p meta names.
[[nodiscard]] Result<std::vector<std::string>> optionsInTable(const Frame &table, const JsonValue &meta);

/// Whether the last fields of two frames have the same labels, so that a rule cannot tell them apart.
[[nodiscard]] bool hasSeriesWithEqualLabels(const Frames &frames);

} // namespace mdash
