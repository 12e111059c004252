#pragma once

#include "features/outage/copy/copyfile.h"

namespace mdash {

/// Whether @p database holds a cluster, and no restore is writing to it.
[[nodiscard]] Result<bool> holdsWholeCluster(Database &database);

/// Whether a node whose usable copy has @p header may use @p database: it holds that cluster, or an operator has run `migrate` or
/// `restore` on it since the copy was made. Otherwise fails as SqlFailure::Emptied.
[[nodiscard]] Result<void> requireJoinable(Database &database, const CopyHeader &header);

} // namespace mdash
