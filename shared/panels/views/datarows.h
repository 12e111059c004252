#pragma once

#include "panels/fields/viewvalue.h"

#include <unordered_map>

namespace mdash {

/// Collects the table behind a drawing, from which its tooltips are made too. Columns are told apart by name; there are at most 20.
class DataRows
{
public:
    explicit DataRows(const ViewContext &context) : m_context(context) {}

    void addRow() { m_table.rows.emplace_back(); }
    /// Both set a cell of the last row.
    void setText(const std::string &column, std::string text);
    void setValue(const std::string &column, const PanelFrame &frame, const PanelField &field, std::size_t row);

    /// A value as its field shows it. The field must outlive this.
    [[nodiscard]] ShownValue show(const PanelField &field, std::size_t row);

    [[nodiscard]] std::size_t size() const { return m_table.rows.size(); }
    [[nodiscard]] view::TableBody take();

private:
    /// nullptr if there is no room for another column.
    view::Cell *cellIn(const std::string &column, std::string_view type);

    const ViewContext &m_context;
    view::TableBody m_table;
    std::unordered_map<const PanelField *, ValueDisplay> m_displays;
};

/// Says that only the first @p most of @p count @p things are shown, if there are more.
void noteCut(std::size_t most, std::size_t count, std::string_view things, PanelView &view);

} // namespace mdash
