#pragma once

#include "features/datasources/queries/datasourcequery.h"

namespace mdash {

/// How an InfluxDB is asked.
struct InfluxOptions
{
    bool usesFlux = false; // the source's own language; a query with `|>` is Flux in any case
    bool usesPost = false;
    bool allowsWrites = false;
    std::string database;
    std::string organization, defaultBucket;
};
/// Fails with NotImplemented for a query language other than InfluxQL and Flux.
[[nodiscard]] Result<InfluxOptions> readInfluxOptions(const DataSourceSettings &source);

/// An InfluxDB query ready to send.
struct InfluxTarget
{
    std::string refId;
    std::string text;
    bool isFlux = false;
    bool isTable = false;
    std::string alias;
    std::size_t mostSeries = SIZE_MAX;
    bool lacksFilters = false; // the dashboard has ad-hoc filters, and the query has no place for them
};
/// From raw text or from the parts of the query builder. Fails with InvalidInput if there is neither, or a part cannot be read.
[[nodiscard]] Result<InfluxTarget> readInfluxTarget(const DataQuery &query, const InfluxOptions &options);

[[nodiscard]] bool isFluxText(std::string_view text);

/// Replaces `$timeFilter`, `$interval`, `$__interval` and `$__interval_ms` of InfluxQL.
[[nodiscard]] std::string replaceInfluxMacros(std::string_view text, const TimeRange &range, Millis interval);

/// Replaces `v.timeRangeStart`, `v.timeRangeStop`, `v.windowPeriod`, `v.defaultBucket`, `v.organization` of Flux, and the
/// interval macros.
[[nodiscard]] std::string replaceFluxMacros(std::string_view text, const TimeRange &range, Millis interval, const InfluxOptions &options);

} // namespace mdash
