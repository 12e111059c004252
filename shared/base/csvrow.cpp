#include "features/queries/csvrow.h"

namespace mdash {

std::vector<std::string> takeCsvRow(std::string_view &text, char separator)
{
    constexpr std::size_t usualCells = 4;
    std::vector<std::string> row;
    row.reserve(usualCells);
    row.emplace_back();
    bool isQuoted = false;
    std::size_t i = 0;
    for (; i < text.size(); ++i) {
        const char c = text[i];
        if (isQuoted && c == '"' && i + 1 < text.size() && text[i + 1] == '"') {
            row.back() += '"';
            ++i;
        } else if (c == '"') {
            isQuoted = !isQuoted;
        } else if (c == separator && !isQuoted) {
            row.emplace_back();
        } else if ((c == '\n' || c == '\r') && !isQuoted) {
            i += text.substr(i).starts_with("\r\n") ? 2 : 1;
            break;
        } else {
            row.back() += c;
        }
    }
    text.remove_prefix(i);
    return row;
}

} // namespace mdash
