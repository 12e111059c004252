#pragma once

#include "features/datasources/datasources/datasource.h"
#include "features/operations/sourcereports/sourceusagestore.h"

namespace mdash {

/// Finds the objects that use @p source, which is one of @p all: by uid or name, as the default, as a substitute, or through a variable.
/// With @p newName, finds those that would use or offer other data sources after a rename. Returns at most 100 of each kind, and only what
/// it finds within 3 s.
[[nodiscard]] Result<SourceUsage> usageOfSource(SourceUsageStore &store, OrgId orgId, const DataSource &source,
                                                const std::vector<DataSource> &all, const QString &newName);

} // namespace mdash
