#pragma once

#include "features/licence/licenceservice.h"
#include "platform/cluster/finding.h"

namespace mdash {

/// Raises and clears what is to be said of the licence. All are yellow: nothing that the cluster does depends on it.
void setLicenceFindings(OwnFindings &findings, const LicenceStatus &status, const std::vector<LicenceBelief> &beliefs);

/// The licence of `[enterprise]` @p setting is not used.
[[nodiscard]] Finding refusedLicence(const QString &setting, const QString &reason);

} // namespace mdash
