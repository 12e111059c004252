#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// VictoriaLogs: log lines, statistics and hits.
[[nodiscard]] SourceProtocol victoriaLogsProtocol();

} // namespace mdash
