#pragma once

#include "platform/storage/database.h"
#include "platform/storage/dialect.h"

namespace mdash {

/// Writes @p rows a hundred at a time, or fewer if they are long. @p statement gives the SQL for so many of them.
template<class Statement>
Result<void> writeRows(Database &database, const std::vector<SqlValues> &rows, Statement statement)
{
    constexpr std::size_t most = 100;
    constexpr qsizetype enoughBytes = 4 << 20; // well below MariaDB's max_allowed_packet
    for (std::size_t first = 0, count = 0; first < rows.size(); first += count) {
        SqlValues values;
        qsizetype bytes = 0;
        for (count = 0; count < most && first + count < rows.size() && bytes < enoughBytes; ++count) {
            for (const SqlValue &value : rows[first + count]) {
                const auto *text = std::get_if<SqlValue::Utf8>(&values.emplace_back(value).content());
                bytes += text ? text->bytes.size() : 0;
            }
        }
        if (const auto done = database.execute(statement(database.dialect(), static_cast<qsizetype>(count)), values); !done)
            return tl::unexpected(done.error());
    }
    return {};
}

} // namespace mdash
