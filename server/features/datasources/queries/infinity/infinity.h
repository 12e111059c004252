#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// Infinity: rows of JSON, CSV and TSV, from an address that the query chooses or from the query itself.
[[nodiscard]] SourceProtocol infinityProtocol();

} // namespace mdash
