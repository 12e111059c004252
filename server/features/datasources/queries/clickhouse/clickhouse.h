#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// ClickHouse, read-only and over HTTP.
[[nodiscard]] SourceProtocol clickHouseProtocol();

} // namespace mdash
