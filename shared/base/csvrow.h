#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// Where a double quote starts a quoted section.
enum class CsvQuotes {
    Anywhere,
    AtCellStart, // only at the start of a cell, after optional white space; elsewhere it is text, as in 5" disk
};

struct CsvRow
{
    std::vector<std::string> cells;
    bool hasUnclosedQuote = false; // the last cell then holds the rest of the text
};

/// Reads one row of CSV (RFC 4180) and removes it from @p text. A row has at least one cell, which may be empty. It ends with LF, CR LF or
/// CR.
[[nodiscard]] CsvRow takeCsvRow(std::string_view &text, char separator = ',', CsvQuotes quotes = CsvQuotes::Anywhere);

} // namespace mdash
