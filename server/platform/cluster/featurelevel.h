#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Orders the versions within a schema release, for features that must wait until all nodes have them. Each heartbeat carries the level.
enum class FeatureLevel {
    AllReceivers = 1, // also named policy trees
    MoreSources = 2, // the data source types whose descriptors have this featureLevel
    TreesInFiles = 3, // also the data source types with this featureLevel
    Current = TreesInFiles,
};
inline constexpr std::string_view featureLevelField = "featureLevel";

/// The names of the live nodes that lack @p level. A node is not counted before its first heartbeat.
[[nodiscard]] Result<QStringList> nodesBelow(Database &database, FeatureLevel level);

} // namespace mdash
