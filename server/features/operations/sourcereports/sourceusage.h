#pragma once

#include "features/datasources/datasource.h"
#include "features/sourcereports/sourceusagestore.h"

namespace mdash {

/// What would lack @p source, one of @p all: by uid or name, as the default, as a stand-in, or as the saved value of a variable.
/// Of each kind at most 100, and what is found in 3 s.
[[nodiscard]] Result<SourceUsage> usageOfSource(SourceUsageStore &store, OrgId orgId, const DataSource &source,
                                                const std::vector<DataSource> &all);

} // namespace mdash
