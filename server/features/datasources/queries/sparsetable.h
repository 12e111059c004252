#pragma once

#include "base/json.h"
#include "frames/frame.h"

namespace mdash {

/// Builds a frame from rows with differing columns. A column has the type of its values, or string if the types differ. Limited to
/// 2,000,000 cells and 1,000 columns. The frame has a notice if it was truncated.
class SparseTable
{
public:
    /// If a cell is set twice, the first value wins.
    void set(const std::string &name, const JsonValue &value);
    void setText(const std::string &name, std::string text);
    void setTime(const std::string &name, std::optional<std::int64_t> millis);
    void endRow();

    [[nodiscard]] std::size_t rows() const { return m_rows; }
    [[nodiscard]] Frame take();

private:
    /// The column, padded with nulls up to this row. nullptr if the cell cannot be set.
    [[nodiscard]] Column *columnFor(const std::string &name, FieldType type);
    [[nodiscard]] bool isFull() const;

    Frame m_frame;
    std::map<std::string, std::size_t> m_columns;
    std::size_t m_rows = 0;
    bool m_isCut = false;
};

} // namespace mdash
