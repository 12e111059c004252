#pragma once

#include "api/chain.h"
#include "features/maintenance/chain/chainfacts.h"

namespace mdash {

/// As the node @p selfId sees it. Fails with InvalidInput if one of @p lostIds is no part. Pure.
[[nodiscard]] Result<ChainReport> chainReportOf(const ChainFacts &facts, const QString &selfId, const QStringList &lostIds);

} // namespace mdash
