#pragma once

#include "features/operations/licence/licenceservice.h"
#include "platform/cluster/finding.h"

namespace mdash {

/// Raises and clears the cluster warnings about the licence. All are yellow, because no cluster function depends on the licence.
void setLicenceWarnings(OwnFindings &warnings, const LicenceStatus &status, const std::vector<LicenceNodeStatus> &nodeStatuses);

/// The warning that the licence in the `[enterprise]` key @p setting was rejected.
[[nodiscard]] Finding rejectedLicence(const QString &setting, const UserText &reason);

} // namespace mdash
