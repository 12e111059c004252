#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// JSON API: a table whose columns are each selected by a path.
[[nodiscard]] SourceProtocol jsonApiProtocol();

} // namespace mdash
