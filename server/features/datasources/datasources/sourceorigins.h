#pragma once

#include "features/datasources/datasources/datasource.h"

namespace mdash {

/// Whether @p wanted sends its credentials to a scheme, host or port to which @p stored does not. Every setting that names a server counts.
[[nodiscard]] bool hasNewOrigin(const DataSource &wanted, const DataSource &stored);

} // namespace mdash
