#pragma once

#include "base/error.h"

#include <QStringList>

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// Cells without surrounding space. A row may be shorter than the header.
struct CsvTable
{
    std::vector<std::string> header;
    std::vector<std::vector<std::string>> rows;
    QStringList warnings; // about what may have been meant otherwise
};

/// Reads CSV as spreadsheets save it: separated by commas, semicolons or tabs, with any line ends. Decimal commas become points, and dates
/// become ISO 8601 where the order of day and month is certain. Fails with InvalidInput for a title above the header, an unclosed quote
/// or a row with more cells than the header, and with TooLarge above 100,000 rows.
[[nodiscard]] Result<CsvTable> readCsvTable(std::string_view text);

} // namespace mdash
