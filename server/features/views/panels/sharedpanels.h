#pragma once

#include "features/panels/hiddennames.h"
#include "features/panels/queryplanner.h"

namespace mdash {

// What people without an account get of a panel: its look and its data, nothing of its queries.

/// What stands for every error, since those of data sources quote queries and addresses.
[[nodiscard]] Error sharedPanelError();
/// The series that are named by their query. Visitors see the refId instead.
[[nodiscard]] HiddenNames hiddenNamesOf(const PanelPlan &plan, const QueryResults &answers);
/// The frames before the panel's transformations, with the aliases of @p names.
[[nodiscard]] QueryResult sharedPanelData(const PanelPlan &plan, QueryResults answers, const Scope &scope, const HiddenNames &names);
/// @p panel with options, overrides and transformations that refer to the aliases of @p names; null if there are none.
[[nodiscard]] std::shared_ptr<const PanelModel> panelWithAliases(const PanelModel &panel, const Scope &scope, const HiddenNames &names);
/// Has the panel drawn from @p data and nothing else.
void replacePanelData(PanelPlan &plan, QueryResults &answers, QueryResult data);
/// The members of classic panel JSON but for id, place and queries, with the variables of @p scope replaced.
void writePanelLook(JsonWriter &json, const PanelModel &panel, const Scope &scope);
void writePanelPlace(JsonWriter &json, qint64 id, const GridPos &grid);
/// For ViewRequest::openRows.
[[nodiscard]] std::map<qint64, bool> allRowsOpen(const DashboardModel &dashboard);

} // namespace mdash
