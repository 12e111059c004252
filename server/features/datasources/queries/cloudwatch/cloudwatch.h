#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// CloudWatch metrics, and the history of alarms as annotations.
[[nodiscard]] SourceProtocol cloudWatchProtocol();

} // namespace mdash
