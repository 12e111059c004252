#pragma once

#include "base/error.h"
#include "features/datasources/datasources/datasource.h"

namespace mdash {

/// Fails with InvalidInput for an invalid uid, length or URL.
[[nodiscard]] Result<void> checkDataSource(const DataSource &source);

} // namespace mdash
