#pragma once

#include "base/json.h"
#include "frames/frame.h"

namespace mdash {

/// Makes a frame of rows that each have columns of their own. A column has the type of its values, or texts if they differ.
/// At most 2,000,000 cells and 1,000 columns; the frame says if there were more.
class SparseTable
{
public:
    /// Of a cell that is set twice the first value counts.
    void set(const std::string &name, const JsonValue &value);
    void setText(const std::string &name, std::string text);
    void setTime(const std::string &name, std::optional<std::int64_t> millis);
    void endRow();

    [[nodiscard]] std::size_t rows() const { return m_rows; }
    [[nodiscard]] Frame take();

private:
    /// The column, with nulls up to this row; nullptr if the cell cannot be set.
    [[nodiscard]] Column *columnFor(const std::string &name, FieldType type);
    [[nodiscard]] bool isFull() const;

    Frame m_frame;
    std::map<std::string, std::size_t> m_columns;
    std::size_t m_rows = 0;
    bool m_isCut = false;
};

} // namespace mdash
