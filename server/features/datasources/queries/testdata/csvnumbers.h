#pragma once

#include "features/datasources/queries/testdata/csvtable.h"

namespace mdash {

/// Rewrites columns of numbers with a decimal point, an ASCII minus and no thousands separators. Whether `1.200` or `1,200` has decimals is
/// decided by its column, then by the other columns, then by the file's @p separator. Adds a warning where doubt remains.
void readCsvNumbers(CsvTable &table, char separator);

} // namespace mdash
