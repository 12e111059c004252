#pragma once

#include "base/error.h"

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

struct CsvOptions
{
    char separator = 0; // without one, Excel's first line `sep=;` or the rows show it
    std::string_view candidates = ",;\t"; // for the separator. The first is taken if the rows show nothing
    std::string_view comment{}; // begins the lines that are skipped
    bool mayHaveNotes = true; // above the header
    bool keepsEmptyRows = false; // that have only separators
};

struct CsvRecord
{
    int line = 0; // in which it begins, from 1
    std::vector<std::string> cells{};
};

/// Reads a table as people and spreadsheets save it, without its blank lines. A copy reads ahead. The text must outlive it.
class CsvReader
{
public:
    explicit CsvReader(std::string_view text, const CsvOptions &options = {});

    [[nodiscard]] char separator() const { return m_options.separator; }
    /// A record without cells is the end. Fails with InvalidInput if a quote is never closed.
    [[nodiscard]] Result<CsvRecord> next();
    /// Skips a title and notes, which spreadsheets write above the header, each in the first cell of a row. Returns false if there are
    /// none.
    bool skipNotes();

private:
    [[nodiscard]] std::vector<std::string> nextCells();
    /// How many of the first rows have as many cells as the header, and how many that is. Zero for a single column.
    [[nodiscard]] std::pair<int, std::size_t> fitOf(char separator) const;

    std::string_view m_text;
    CsvOptions m_options;
    int m_line = 1;
};

} // namespace mdash
