#pragma once

#include "base/error.h"

#include <QTimeZone>

#include <string_view>

namespace mdash {

/// The zone of an IANA name or link, such as Europe/Berlin, US/Eastern, CET or Etc/GMT+5, in any letter case. "Local" is the zone
/// of this machine. Fails with InvalidInput that repeats @p name. Any thread.
[[nodiscard]] Result<QTimeZone> parseTimeZone(std::string_view name);

/// The zone in which a dashboard is shown: an IANA name or link, or an offset such as UTC+01:00. An empty name, "browser" and "default"
/// give UTC. "Local" is refused, because it may differ between nodes.
[[nodiscard]] Result<QTimeZone> parseDashboardZone(std::string_view name);

} // namespace mdash
