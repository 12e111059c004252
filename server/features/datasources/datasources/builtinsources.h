#pragma once

#include "features/datasources/datasourceregistry.h"

#include <vector>

namespace mdash {

/// The data sources that every organisation has without making them: the self metrics (uid `self`) and the one that
/// dashboards call "-- Grafana --" (uid `grafana`). Read only; they have no id, no address and no secrets.
[[nodiscard]] const std::vector<DataSourceSettings> &builtInDataSources();

/// The built-in one that @p ref names by uid or, for uids that are names, by name; nullptr if it names none.
[[nodiscard]] DataSourceRegistry::Settings builtInDataSource(OrgId orgId, const DataSourceRef &ref);

} // namespace mdash
