#pragma once

#include "base/error.h"

#include <QStringList>

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// Cells are trimmed. A row may be shorter than the header.
struct CsvTable
{
    std::vector<std::string> header;
    std::vector<std::vector<std::string>> rows;
    UserTextList warnings; // about ambiguous input
};

[[nodiscard]] inline bool hasCsvValue(const std::vector<std::string> &row, std::size_t column)
{
    return column < row.size() && !row[column].empty() && row[column] != "null";
}

/// Reads CSV as saved by spreadsheets: separated by commas, semicolons or tabs, with any line endings. Converts numbers to plain notation,
/// and dates to ISO 8601 if the order of day and month is unambiguous. Fails with InvalidInput for a title above the header, an unclosed
/// quote or a row with more cells than the header. Fails with TooLarge above 100,000 rows.
[[nodiscard]] Result<CsvTable> readCsvTable(std::string_view text);

} // namespace mdash
