#include "features/views/panels/rowlines.h"

#include "features/datasources/queries/queryjson.h"
#include "features/views/panels/viewlines.h"

namespace mdash {

bool RowLines::take(std::vector<TableRow> rows)
{
    const std::string line = rowsLine(std::move(rows));
    if (!m_memory.add(2 * line.size())) // the stream copies it
        return false;
    m_text += line;
    return true;
}

std::string responseLineOf(const QueryResults &answers, const MemoryCharge &memory)
{
    for (const auto &[refId, answer] : answers) {
        if (const auto room = memory.add(4 * sizeOf(answer)); !room) // as text, and again inside the line
            return errorLine(room.error());
    }
    return responseLine(writeQueryResults(answers));
}

} // namespace mdash
