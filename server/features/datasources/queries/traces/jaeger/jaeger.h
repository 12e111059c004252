#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// Jaeger: traces, searches and dependencies. It asks the older API, and version 3 where that has been removed.
[[nodiscard]] SourceProtocol jaegerProtocol();

} // namespace mdash
