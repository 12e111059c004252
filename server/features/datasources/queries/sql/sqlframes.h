#pragma once

#include "features/queries/datasourcequery.h"
#include "features/queries/sql/sqlmacros.h"

namespace mdash {

/// The format `table`: @p table with times in its columns `time`, `time_sec` and `timeend`.
[[nodiscard]] Frame sqlTable(Frame table);

/// The format `time_series`: a series for each column of numbers and each combination of texts, in the order of time, gaps filled.
/// One wide frame; a frame for each series where that would be too large. Fails with InvalidInput without a column of times.
[[nodiscard]] Result<Frames> sqlSeries(Frame table, const SqlFill &fill, const DataQuery &query);

} // namespace mdash
