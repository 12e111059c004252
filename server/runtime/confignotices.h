#pragma once

#include "platform/cluster/finding.h"
#include "platform/config/confignotice.h"
#include "platform/config/settings.h"

namespace mdash {

class Database;

/// What the settings, plugins and provisioning files of a Grafana installation lose here, apart from sign-in. @p database is null if it
/// is known to be empty, and nullopt if nothing is known of it.
[[nodiscard]] ConfigNotices configNoticesOf(const Settings &settings, std::optional<Database *> database);

/// Logs them, and raises one cluster warning for all lost protections, and one for all broken ones.
void reportConfigNotices(const Settings &settings, OwnFindings &warnings);

} // namespace mdash
