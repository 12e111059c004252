#pragma once

#include "panels/views/viewbuilders.h"

#include <functional>

namespace mdash {

using TableRow = std::vector<view::Cell>;

/// Takes the rows of a table in batches, so that a long table is never in memory as cells.
class RowSink
{
public:
    virtual ~RowSink() = default;
    /// False if there is no room for @p rows.
    [[nodiscard]] virtual bool take(std::vector<TableRow> rows) = 0;
};

/// Gives the `total` rows of @p body to @p sink, or without one puts the first into @p body. Sets the count of @p view, and warns of
/// rows that are left out.
void addTableRows(const std::function<TableRow(std::size_t)> &rowAt, RowSink *sink, view::TableBody &body, PanelView &view);

/// The column of @p field without the panel's table options.
[[nodiscard]] view::TableColumn plainTableColumn(const PanelField &field);
[[nodiscard]] bool isHiddenInTable(const PanelField &field);
[[nodiscard]] std::string tableFrameName(const PanelFrame &frame);
/// The viewer's choice, else the panel's. One that no longer exists gives the first.
[[nodiscard]] std::size_t chosenTableFrame(const ViewInput &input);
/// Whether a table shows its frames as one, until the viewer chooses a single one.
[[nodiscard]] bool showsAllFrames(const JsonValue &options);

} // namespace mdash
