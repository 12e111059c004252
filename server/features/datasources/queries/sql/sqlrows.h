#pragma once

#include "base/memorybudget.h"
#include "frames/frame.h"

namespace mdash {

/// `2024-05-15`, `2024-05-15 10:20:30.5+02` and ISO's form as epoch ms; UTC where no offset is said.
[[nodiscard]] std::optional<std::int64_t> parseSqlTime(std::string_view text);

/// Gathers the rows of a result as they come, within limits.
class SqlRows
{
public:
    static constexpr std::size_t mostBytes = 64u << 20;

    /// @p keepsText: numbers stay strings, as the server writes them, so that ids keep all their digits.
    SqlRows(std::size_t mostRows, bool keepsText, MemoryCharge memory = {})
        : m_mostRows(mostRows), m_keepsText(keepsText), m_memory(std::move(memory))
    {}

    /// A result takes the place of the one before it.
    void beginResult();
    void addColumn(std::string_view name, FieldType type);
    /// False if there is no room for another row; else each column gets a cell.
    [[nodiscard]] bool beginRow();
    /// @p text is nullptr for NULL.
    void addCell(std::size_t column, const char *text, std::size_t length);

    [[nodiscard]] bool isCut() const { return !m_table.meta.notices.empty(); }
    /// Fails if the result is cut because the memory budget refused more rows.
    [[nodiscard]] const Result<void> &charged() const { return m_charged; }
    /// With a notice if it is cut.
    [[nodiscard]] Frame takeTable() { return std::move(m_table); }

private:
    std::size_t m_mostRows;
    bool m_keepsText;
    MemoryCharge m_memory;
    Result<void> m_charged;
    Frame m_table;
    std::size_t m_bytes = 0;
};

} // namespace mdash
