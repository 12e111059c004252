#pragma once

#include "panels/dashboardmodel.h"
#include "panels/queries/datasourcelist.h"
#include "panels/variables/scope.h"

namespace mdash {

/// @p query, PromQL or LogQL, whose aggregations also group by @p labels. Those that say `without` keep them anyway.
[[nodiscard]] std::string groupedBy(std::string_view query, const std::vector<std::string> &labels);

/// @p model, the JSON object of a query for @p source, grouped by what the group-by variables of that source have in @p scope.
[[nodiscard]] std::string withGrouping(std::string model, const DashboardModel &dashboard, const Scope &scope,
                                       const DataSourceList &sources, const DataSourceEntry &source);

} // namespace mdash
