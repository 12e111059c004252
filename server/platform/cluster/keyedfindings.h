#pragma once

#include "platform/cluster/finding.h"

namespace mdash {

/// Makes @p present the node's only findings of @p kind. Each has a key, so that the cluster notifies of a second failure beside the first.
void setFindingsOfKind(OwnFindings &own, const QString &kind, std::vector<Finding> present);

} // namespace mdash
