#pragma once

#include "features/datasources/queries/elastic/elasticoptions.h"

namespace mdash {

/// An Elasticsearch or OpenSearch query: documents, or metrics in nested buckets.
struct ElasticTarget
{
    ElasticOptions options;
    DataQuery query;
    JsonDocument model; // with macros expanded
    Millis interval{0};
    std::string timeEndField{}; // for an annotation whose events are regions
    std::vector<JsonValue> metrics{}, buckets{}; // from the model; at least one metric

    [[nodiscard]] std::string_view firstType() const { return metrics.front()["type"].string(); }
    [[nodiscard]] bool wantsDocuments() const
    {
        return firstType() == "logs" || firstType() == "raw_data" || firstType() == "raw_document";
    }
    /// Returns a non-existent value if there is no such metric.
    [[nodiscard]] JsonValue metricWithId(std::string_view id) const;
    /// The input metric of the pipeline aggregation @p metric.
    [[nodiscard]] JsonValue inputOf(const JsonValue &metric) const;
    /// How many documents are requested.
    [[nodiscard]] qint64 documentLimit() const;
};

/// `metrics` defaults to a count, and `bucketAggs` to a date histogram. Fails with InvalidInput, or with NotImplemented for PPL and similar
/// query types.
[[nodiscard]] Result<ElasticTarget> readElasticTarget(const DataQuery &query, const ElasticOptions &options);

/// How many terms are requested for a terms aggregation with @p settings.
[[nodiscard]] qint64 elasticTermsLimit(const JsonValue &settings);

/// Whether metrics of @p type are computed from another metric.
[[nodiscard]] bool isElasticPipeline(std::string_view type);

} // namespace mdash
