#pragma once

#include "panels/fields/viewvalue.h"

#include <unordered_map>

namespace mdash {

/// Collects the data table of a drawing, which also provides its tooltips. Columns are identified by name, and there are at most 20.
class DataRows
{
public:
    explicit DataRows(const ViewContext &context) : m_context(context) {}

    void addRow() { m_table.rows.emplace_back(); }
    /// These two set a cell in the last row.
    void setText(const std::string &column, std::string text);
    void setValue(const std::string &column, const PanelFrame &frame, const PanelField &field, std::size_t row);

    /// Formats a value with the options of its field. The field must outlive this object.
    [[nodiscard]] ShownValue show(const PanelField &field, std::size_t row);

    [[nodiscard]] std::size_t size() const { return m_table.rows.size(); }
    [[nodiscard]] view::TableBody take();

private:
    /// Returns nullptr if the column limit is reached.
    view::Cell *cellIn(const std::string &column, std::string_view type);

    const ViewContext &m_context;
    view::TableBody m_table;
    std::unordered_map<const PanelField *, ValueDisplay> m_displays;
};

} // namespace mdash
