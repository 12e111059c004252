#pragma once

#include "base/error.h"

#include <QTimeZone>

#include <string_view>

namespace mdash {

/// Parses an IANA name or link, such as Europe/Berlin, US/Eastern, CET or Etc/GMT+5, in any letter case. "Local" is this machine's zone.
/// Fails with InvalidInput, quoting @p name. Thread-safe.
[[nodiscard]] Result<QTimeZone> parseTimeZone(std::string_view name);

/// Parses a dashboard's time zone: an IANA name or link, or an offset such as UTC+01:00. An empty name, "browser" and "default" give UTC.
/// "Local" is rejected, because it may differ between nodes.
[[nodiscard]] Result<QTimeZone> parseDashboardZone(std::string_view name);

} // namespace mdash
