#pragma once

#include "base/memorybudget.h"
#include "frames/frame.h"

namespace mdash {

/// Parses `2024-05-15`, `2024-05-15 10:20:30.5+02` and ISO 8601 to epoch ms. Assumes UTC if there is no offset.
[[nodiscard]] std::optional<std::int64_t> parseSqlTime(std::string_view text);

/// Collects the rows of a result as they arrive, up to the limits.
class SqlRows
{
public:
    static constexpr std::size_t maxBytes = 64u << 20;

    /// With @p keepsText, numbers stay strings as sent by the server.
    SqlRows(std::size_t maxRows, bool keepsText, MemoryCharge memory = {})
        : m_maxRows(maxRows), m_keepsText(keepsText), m_memory(std::move(memory))
    {}

    /// Each result replaces the previous one.
    void beginResult();
    void addColumn(std::string_view name, FieldType type);
    /// Returns false if there is no room for another row. Otherwise, add a cell to each column.
    [[nodiscard]] bool beginRow();
    /// @p text is nullptr for NULL.
    void addCell(std::size_t column, const char *text, std::size_t length);

    [[nodiscard]] bool isCut() const { return !m_table.meta.notices.empty(); }
    /// Holds an error if the result was truncated by the memory budget.
    [[nodiscard]] const Result<void> &charged() const { return m_charged; }
    /// The frame has a notice if it was truncated.
    [[nodiscard]] Frame takeTable() { return std::move(m_table); }

private:
    std::size_t m_maxRows;
    bool m_keepsText;
    MemoryCharge m_memory;
    Result<void> m_charged;
    Frame m_table;
    std::size_t m_bytes = 0;
};

} // namespace mdash
