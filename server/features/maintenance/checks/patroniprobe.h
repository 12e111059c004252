#pragma once

#include "features/maintenance/checks/networkreport.h"
#include "platform/net/egress.h"
#include "platform/storage/databaseoptions.h"

namespace mdash {

/// Asks the Patroni members at @p urls, without credentials, what they would do if the primary of @p database failed. Blocks for up to 2 s.
[[nodiscard]] PatroniReport probePatroni(Egress &egress, const QStringList &urls, const DatabaseOptions &database);

} // namespace mdash
