#pragma once

#include "features/operations/health/healthroutes.h"
#include "runtime/nodeoptions.h"

// Nodes and commands ask the nodes at /readyz which database server is current. Both directions are sealed with the secret key.
namespace mdash {

/// For `options.database`. Null on SQLite.
[[nodiscard]] std::shared_ptr<Succession> makeSuccession(const NodeOptions &options);

/// Returns @p other, extended by the response to that question.
[[nodiscard]] ReadinessExtension withSuccession(ReadinessExtension other, const DatabaseOptions &database, const Secret &secretKey);

} // namespace mdash
