#pragma once

#include "features/datasources/queries/datasourcequery.h"
#include "features/datasources/queries/sql/sqlmacros.h"

namespace mdash {

/// The format `table`. Converts the columns `time`, `time_sec` and `timeend` of @p table to times.
[[nodiscard]] Frame sqlTable(Frame table);

/// Whether @p table has a column `time` or `time_sec`, and another one with numbers.
[[nodiscard]] bool hasSqlSeries(const Frame &table);

/// If @p table has series whose time column is text without offsets, converts that column to times, as if they were in UTC.
void readWallClockTexts(Frame &table);

/// The format `time_series`. Creates a series for each numeric column and each combination of string values, sorted by time and with gaps
/// filled. Returns one wide frame, or a frame per series if that would be too large. Fails with InvalidInput if there is no time column.
[[nodiscard]] Result<Frames> sqlSeries(Frame table, const SqlFill &fill, const DataQuery &query);

/// The time series format of plugins: the text columns of a table with a time and numbers become labels. Any other table stays as it is.
[[nodiscard]] Result<Frames> seriesOfLongTable(Frame table, const DataQuery &query);

} // namespace mdash
