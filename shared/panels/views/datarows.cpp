#include "panels/views/datarows.h"

#include "base/computation.h"
#include "panels/fields/viewmacros.h"

#include <algorithm>

namespace mdash {

view::Cell *DataRows::cellIn(const std::string &column, std::string_view type)
{
    checkpoint();
    constexpr std::size_t maxWidth = 20;
    const auto position =
        static_cast<std::size_t>(std::ranges::find(m_table.columns, column, &view::TableColumn::name) - m_table.columns.begin());
    if (position == maxWidth)
        return nullptr;
    if (position == m_table.columns.size()) {
        view::TableColumn &added = m_table.columns.emplace_back();
        added.name = column;
        added.type = type;
        added.align = type == "number" ? "right" : "left";
    }
    m_table.rows.back().resize(m_table.columns.size());
    return &m_table.rows.back().at(position);
}

void DataRows::setText(const std::string &column, std::string text)
{
    if (view::Cell *cell = cellIn(column, "string"))
        cell->text = std::move(text);
}

void DataRows::setValue(const std::string &column, const PanelFrame &frame, const PanelField &field, std::size_t row)
{
    view::Cell *cell = cellIn(column, field.isTime() ? "time" : field.isNumber() ? "number" : "string");
    if (!cell)
        return;
    cell->text = show(field, row).joined();
    if (const auto number = field.numberAt(row); number && (field.isNumber() || field.isTime()))
        cell->value = *number;
    cell->links = linksFor({frame, field, row, std::nullopt}, m_context);
}

ShownValue DataRows::show(const PanelField &field, std::size_t row)
{
    return m_displays.try_emplace(&field, field, m_context).first->second.show(valueAt(field.field.values, row));
}

view::TableBody DataRows::take()
{
    for (std::vector<view::Cell> &row : m_table.rows) {
        checkpoint();
        row.resize(m_table.columns.size());
    }
    m_table.total = size();
    return std::move(m_table);
}

} // namespace mdash
