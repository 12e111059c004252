#pragma once

#include "features/datasources/datasources/datasource.h"
#include "features/operations/sourcereports/sourceusagestore.h"

namespace mdash {

/// Finds the objects that use @p source (by uid or name, as the default, as a substitute, or through a variable), and would use or offer
/// other data sources if those of the organisation changed from @p before to @p after. Returns at most 100 of each kind, and only what it
/// finds within 3 s.
[[nodiscard]] Result<SourceUsage> usageOfSource(SourceUsageStore &store, OrgId orgId, const DataSource &source,
                                                const std::vector<DataSource> &before, const std::vector<DataSource> &after);

} // namespace mdash
