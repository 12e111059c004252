#pragma once

#include "models/keyedmodel.h"

namespace mdash::console {

enum class RowsFormat { Cells, Tsv, Json, Markdown }; // Cells is TSV without the header row

/// Each of @p lines has one text per column. Cells are escaped so that they are not interpreted as spreadsheet formulas or Markdown.
[[nodiscard]] QString rowsText(RowsFormat format, const std::vector<Column> &columns, const std::vector<QStringList> &lines);

} // namespace mdash::console
