#pragma once

#include "panels/views/datachoice.h"
#include "panels/views/view.h"

namespace mdash {

/// The rows behind a panel as a table, for the inspector and for CSV. A restricted caller gets the columns that a table or time series
/// shows. For any other panel they get its usual view, because it may show a sum and withhold the rows.
[[nodiscard]] PanelView buildDataView(const PanelModel &panel, Frames frames, const DataChoice &choice, const ViewContext &context);

} // namespace mdash
