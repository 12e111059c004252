#pragma once

#include "features/datasources/datasources/datasourceregistry.h"

#include <vector>

namespace mdash {

inline constexpr char selfMetricsType[] = "metrics-dashboard-self";

/// The built-in data sources of every organisation: the self metrics (uid `self`) and "-- Grafana --" (uid `grafana`). They are read-only
/// and have no id, URL or secrets.
[[nodiscard]] const std::vector<DataSourceSettings> &builtInDataSources();

/// The built-in data source that @p ref refers to, by uid, or by name if the uid is a name. nullptr if there is none.
[[nodiscard]] DataSourceRegistry::Settings builtInDataSource(OrgId orgId, const DataSourceRef &ref);

} // namespace mdash
