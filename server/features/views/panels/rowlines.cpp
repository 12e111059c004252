#include "features/views/panels/rowlines.h"

#include "features/views/panels/viewlines.h"

namespace mdash {

bool RowLines::take(std::vector<TableRow> rows)
{
    constexpr std::size_t forPanelLine = 4u << 20;
    const std::string line = rowsLine(std::move(rows));
    if (m_memory.room() < m_bytes + 2 * line.size() + forPanelLine) // release() copies them
        return false;
    m_bytes += m_lines.emplace_back(line).size();
    return true;
}

std::string RowLines::release()
{
    std::string text;
    text.reserve(std::exchange(m_bytes, 0));
    for (const std::string &line : std::exchange(m_lines, {}))
        text += line;
    return text;
}

} // namespace mdash
