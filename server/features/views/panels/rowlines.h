#pragma once

#include "base/memorybudget.h"
#include "features/views/panels/answers.h"
#include "panels/views/viewtable.h"

#include <utility>

namespace mdash {

/// Collects the rows of a table as lines of the view stream, as far as the memory budget allows.
class RowLines final : public RowSink
{
public:
    explicit RowLines(MemoryCharge memory) : m_memory(std::move(memory)) {}

    [[nodiscard]] bool take(std::vector<TableRow> rows) override;
    [[nodiscard]] std::string release() { return std::exchange(m_text, {}); }

private:
    MemoryCharge m_memory;
    std::string m_text;
};

/// The line with @p answers, or an error line if @p memory has no room for it.
[[nodiscard]] std::string responseLineOf(const QueryResults &answers, const MemoryCharge &memory);

} // namespace mdash
