#pragma once

#include "panels/dashboardmodel.h"
#include "panels/queries/datasourcelist.h"
#include "panels/variables/scope.h"

namespace mdash {

/// Makes the aggregations of a PromQL or LogQL @p query also group by @p labels. Aggregations with `without` keep those labels anyway.
[[nodiscard]] std::string groupedBy(std::string_view query, const std::vector<std::string> &labels);

/// Groups @p model, the JSON of a query for @p source, by the values that the source's group-by variables have in @p scope.
[[nodiscard]] std::string withGrouping(std::string model, const DashboardModel &dashboard, const Scope &scope,
                                       const DataSourceList &sources, const DataSourceEntry &source);

} // namespace mdash
