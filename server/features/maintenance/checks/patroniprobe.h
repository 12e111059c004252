#pragma once

#include "features/maintenance/checks/networkreport.h"
#include "platform/net/egress.h"
#include "platform/storage/databaseoptions.h"

namespace mdash {

struct PatroniUrls
{
    QStringList members{}, etcd{};
};

/// Asks the Patroni members and their etcd, without credentials, what they would do if the primary of @p database failed. Blocks for up to
/// 2 s.
[[nodiscard]] PatroniReport probePatroni(Egress &egress, const PatroniUrls &urls, const DatabaseOptions &database);

} // namespace mdash
