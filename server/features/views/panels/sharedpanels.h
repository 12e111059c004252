#pragma once

#include "features/views/panels/hiddennames.h"
#include "features/views/panels/queryplanner.h"
#include "features/views/panels/visibledata.h"

namespace mdash {

// Prepares a panel for anonymous visitors: its display options and data, but nothing of its queries.

/// Replaces every error, because data source errors quote queries and URLs.
[[nodiscard]] Error sharedPanelError();
/// The series whose name is their query text. Visitors see the refId instead.
[[nodiscard]] HiddenNames hiddenNamesOf(const PanelPlan &plan, const QueryResults &results);
/// The frames before the panel's transformations, with the aliases of @p names.
[[nodiscard]] QueryResult sharedPanelData(const PanelPlan &plan, QueryResults results, const Scope &scope, const HiddenNames &names);
/// Returns @p panel with options, overrides and transformations that refer to the aliases of @p names. Null if there are none.
[[nodiscard]] std::shared_ptr<const PanelModel> panelWithAliases(const PanelModel &panel, const Scope &scope, const HiddenNames &names);
/// Reduces the frames of sharedPanelData() to those that may leave the node as data. Returns whether that changed them.
bool keepVisibleData(QueryResult &data, const PanelModel &panel, const PanelPlan &plan, const Scope &scope);
/// Makes the panel render from @p data only.
void replacePanelData(PanelPlan &plan, QueryResults &results, QueryResult data);
/// Writes the classic panel JSON fields except id, position, queries and transformations, with the variables of @p scope interpolated.
void writePanelStyle(JsonWriter &json, const PanelModel &panel, const Scope &scope);
void writePanelPosition(JsonWriter &json, qint64 id, const GridPos &grid);
/// For ViewRequest::openRows.
[[nodiscard]] std::map<qint64, bool> allRowsOpen(const DashboardModel &dashboard);

} // namespace mdash
