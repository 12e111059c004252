#pragma once

#include "features/datasources/queries/datasourcequery.h"

namespace mdash {

/// The query settings of an Elasticsearch or OpenSearch data source.
struct ElasticOptions
{
    QString product;
    std::string index; // index names; with a period, a pattern such as [logs-]YYYY.MM.DD
    std::string period; // hourly, daily, weekly, monthly, yearly; or empty
    std::string timeField, timeInterval, messageField, levelField;

    explicit ElasticOptions(const DataSourceSettings &source);

    /// Comma-separated. Returns allIndices() if there would be more than 500.
    [[nodiscard]] std::string indicesIn(const TimeRange &range) const;
    /// Uses `*` in place of the date.
    [[nodiscard]] std::string allIndices() const;
    /// The encoded path of @p api, such as `_mapping`, for all indices.
    [[nodiscard]] std::string pathOf(std::string_view api) const;
};

} // namespace mdash
