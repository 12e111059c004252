#pragma once

#include "features/views/panels/queryexport.h"

namespace mdash {

/// The steps of an alert rule that fires for the series in red threshold steps. @p data is the panel's, before its transformations.
[[nodiscard]] PanelView proposeRule(const QueryExport &input, const QueryResult &data);

} // namespace mdash
