#pragma once

#include "features/outage/copy/copyfile.h"

namespace mdash {

/// Fails unless @p database holds a cluster with all its tables, and no restore is writing to it.
[[nodiscard]] Result<void> requireWholeCluster(Database &database);

/// Whether a node whose usable copy has @p header may use @p database: it holds that cluster, or an operator has run `migrate` or
/// `restore` on it since the copy was made. Otherwise fails as SqlFailure::Emptied.
[[nodiscard]] Result<void> requireJoinable(Database &database, const CopyHeader &header);

} // namespace mdash
