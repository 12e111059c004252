#pragma once

#include "features/panels/queryplanner.h"

namespace mdash {

// What people without an account get of a panel: its look and its data, nothing of its queries.

/// What stands for every error, since those of data sources quote queries and addresses.
[[nodiscard]] Error sharedPanelError();
/// The frames before the panel's transformations. A series that is named by its query gets the refId as its name.
[[nodiscard]] QueryResult sharedPanelData(const PanelPlan &plan, QueryResults answers, const Scope &scope);
/// Has the panel drawn from @p data and nothing else.
void replacePanelData(PanelPlan &plan, QueryResults &answers, QueryResult data);
/// The members of classic panel JSON but for id, place and queries, with the variables of @p scope replaced.
void writePanelLook(JsonWriter &json, const PanelModel &panel, const Scope &scope);
void writePanelPlace(JsonWriter &json, qint64 id, const GridPos &grid);
/// For ViewRequest::openRows.
[[nodiscard]] std::map<qint64, bool> allRowsOpen(const DashboardModel &dashboard);

} // namespace mdash
