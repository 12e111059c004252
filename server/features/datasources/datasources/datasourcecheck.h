#pragma once

#include "base/error.h"
#include "features/datasources/datasource.h"

namespace mdash {

/// Fails with InvalidInput for a uid, a length or an address that no data source may have.
[[nodiscard]] Result<void> checkDataSource(const DataSource &source);

} // namespace mdash
