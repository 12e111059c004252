#pragma once

#include "base/memorybudget.h"
#include "panels/views/viewtable.h"

#include <utility>

namespace mdash {

/// Collects the rows of a table as lines of the view stream, as far as the memory budget allows.
class RowLines final : public RowSink
{
public:
    /// @p memory is what the thread's Computation charges.
    explicit RowLines(MemoryCharge memory) : m_memory(std::move(memory)) {}

    [[nodiscard]] bool take(std::vector<TableRow> rows) override;
    [[nodiscard]] std::string release();

private:
    MemoryCharge m_memory;
    std::vector<std::string> m_lines;
    std::size_t m_bytes = 0;
};

} // namespace mdash
