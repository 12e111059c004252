#include "base/csvrow.h"

#include <QString>

#include <utility>

namespace mdash {

CsvRow takeCsvRow(std::string_view &text, char separator, CsvQuotes quotes)
{
    constexpr std::size_t usualCells = 4;
    std::vector<std::string> row;
    row.reserve(usualCells);
    row.emplace_back();
    bool isQuoted = false, cellHasQuote = false;
    const auto startsQuotedSection = [&] {
        return quotes == CsvQuotes::Anywhere ||
               (!std::exchange(cellHasQuote, true) && QString::fromStdString(row.back()).trimmed().isEmpty());
    };
    std::size_t i = 0;
    for (; i < text.size(); ++i) {
        const char c = text[i];
        if (isQuoted && c == '"' && i + 1 < text.size() && text[i + 1] == '"') {
            row.back() += '"';
            ++i;
        } else if (c == '"' && (isQuoted || startsQuotedSection())) {
            isQuoted = !isQuoted;
        } else if (c == separator && !isQuoted) {
            row.emplace_back();
            cellHasQuote = false;
        } else if ((c == '\n' || c == '\r') && !isQuoted) {
            i += text.substr(i).starts_with("\r\n") ? 2 : 1;
            break;
        } else {
            row.back() += c;
        }
    }
    text.remove_prefix(i);
    return {std::move(row), isQuoted};
}

} // namespace mdash
