#pragma once

#include "features/move/movestore.h"
#include "features/move/tablecatalogue.h"

namespace mdash {

/// Fails with PreconditionFailed unless @p target has no users' data, or what a move of this cluster has left there half done.
[[nodiscard]] Result<void> expectEmptyTarget(Database &target, const QString &clusterId);

/// Gives @p target the schema and the identity of @p source and no rows, and marks it as @p arriving, so that no node serves from it.
/// Calls @p goOn again and again, and ends with its failure. Answers the tables to copy.
[[nodiscard]] Result<std::vector<TableShape>> prepareTarget(Database &source, Database &target, const StoredMove &arriving,
                                                            const std::function<Result<void>()> &goOn);

/// In the last transaction of the copy: what the nodes would have written on their way out, had the old database let them.
[[nodiscard]] Result<void> releaseNodes(Database &target);

} // namespace mdash
