#pragma once

#include "platform/cluster/finding.h"
#include "platform/config/confignotice.h"
#include "platform/config/settings.h"

namespace mdash {

/// What the settings, plugins and provisioning files of a Grafana installation lose here, apart from sign-in.
[[nodiscard]] ConfigNotices configNoticesOf(const Settings &settings);

/// Logs them, and raises one cluster warning for all lost protections.
void reportConfigNotices(const Settings &settings, OwnFindings &warnings);

} // namespace mdash
