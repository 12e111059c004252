#pragma once

#include "platform/cluster/finding.h"
#include "platform/storage/database.h"
#include "runtime/nodeoptions.h"

namespace mdash {

// A generated secret key exists only on one node's disk, while a shared database outlives that disk.

/// The cluster warning for a shared database without `[security] secret_key`.
[[nodiscard]] std::optional<Finding> generatedKeyWarning(const NodeOptions &options);
/// As secretKeyOf(), but does not store a key that `[security] require_secret_key` forbids. The node never becomes ready with that key.
[[nodiscard]] Result<Secret> startupSecretKey(const NodeOptions &options);
/// Fails if a configured key is required, and the cluster in @p database would adopt a generated one. Writes nothing.
[[nodiscard]] Result<void> requireKeyForNewCluster(const NodeOptions &options, Database &database);
/// Fails if a configured key is required, and the data directory has no earlier key either.
[[nodiscard]] Result<void> checkRequiredKey(const NodeOptions &options);

} // namespace mdash
