#pragma once

#include "panels/dashboardmodel.h"

#include <map>
#include <string_view>

namespace mdash {

class JsonTree;

using LibraryModels = std::map<std::string, std::string, std::less<>>; // classic panel JSON by library panel uid

inline constexpr int newestSchemaVersion = 42;

/// Upgrades classic JSON of any version to the current schema, which the engine displays and an editor can change.
[[nodiscard]] JsonTree upgradedClassic(JsonTree dashboard);

/// Reads dashboard JSON of any version: any schemaVersion, `rows[]` or `panels[]`, legacy panel types, schema v2, every form in
/// dashboardforms.h, and exports for sharing (`__inputs`, `__elements`). Malformed parts are repaired, and listed in `notices` if a viewer
/// would notice. The function is pure and takes ≤ 15 ms for the largest published dashboards. Fails with InvalidInput if @p json is not a
/// JSON object.
[[nodiscard]] Result<DashboardModelPtr> upgradeDashboard(std::string_view json, const LibraryModels &library = {});

} // namespace mdash
