#pragma once

#include "models/keyedmodel.h"

namespace mdash::console {

enum class RowsFormat { Cells, Tsv, Json, Markdown }; // Cells: TSV without the titles

/// @p lines have a text for each of @p columns. No spreadsheet takes a cell for a formula, and no Markdown for markup.
[[nodiscard]] QString rowsText(RowsFormat format, const std::vector<Column> &columns, const std::vector<QStringList> &lines);

} // namespace mdash::console
