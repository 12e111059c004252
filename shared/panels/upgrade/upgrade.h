#pragma once

#include "panels/dashboardmodel.h"

#include <map>
#include <string_view>

namespace mdash {

class JsonTree;

using LibraryModels = std::map<std::string, std::string, std::less<>>; // JSON of classic panels by their uid in the library

inline constexpr int newestSchemaVersion = 42;

/// Classic JSON of any age in today's schema: what the engine shows, and an editor can change.
[[nodiscard]] JsonTree upgradedClassic(JsonTree dashboard);

/// Reads dashboard JSON of any age: any schemaVersion, `rows[]` or `panels[]`, legacy panel types, schema v2,
/// in every form of dashboardforms.h, exported for sharing (`__inputs`, `__elements`). What is odd is
/// repaired and, where a viewer would miss it, said in `notices`. A pure function; ≤ 15 ms for the largest published
/// dashboards.
/// Fails with InvalidInput if @p json is not a JSON object.
[[nodiscard]] Result<DashboardModelPtr> upgradeDashboard(std::string_view json, const LibraryModels &library = {});

} // namespace mdash
