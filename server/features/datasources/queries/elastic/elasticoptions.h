#pragma once

#include "features/queries/datasourcequery.h"

namespace mdash {

/// What the settings of an Elasticsearch or OpenSearch say about queries.
struct ElasticOptions
{
    QString product;
    std::string index; // names, or with a period a pattern such as [logs-]YYYY.MM.DD
    std::string period; // hourly, daily, weekly, monthly, yearly; or empty
    std::string timeField, timeInterval, messageField, levelField;

    explicit ElasticOptions(const DataSourceSettings &source);

    /// With commas between them; allIndices() where they would be more than 500.
    [[nodiscard]] std::string indicesIn(const TimeRange &range) const;
    /// With `*` for the date.
    [[nodiscard]] std::string allIndices() const;
    /// The encoded path of @p api, such as `_mapping`, for all indices.
    [[nodiscard]] std::string pathOf(std::string_view api) const;
};

} // namespace mdash
