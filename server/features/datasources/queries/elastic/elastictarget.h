#pragma once

#include "features/queries/elastic/elasticoptions.h"

namespace mdash {

/// A query of an Elasticsearch or OpenSearch: documents, or metrics within buckets within buckets.
struct ElasticTarget
{
    ElasticOptions options;
    DataQuery query;
    JsonDocument model; // macros replaced
    Millis interval{0};
    std::string timeEndField{}; // of an annotation whose events are regions
    std::vector<JsonValue> metrics{}, buckets{}; // of the model; at least one metric

    [[nodiscard]] std::string_view firstType() const { return metrics.front()["type"].string(); }
    [[nodiscard]] bool wantsDocuments() const
    {
        return firstType() == "logs" || firstType() == "raw_data" || firstType() == "raw_document";
    }
    /// One that does not exist if there is none.
    [[nodiscard]] JsonValue metricWithId(std::string_view id) const;
    /// The metric that the pipeline @p metric works on.
    [[nodiscard]] JsonValue inputOf(const JsonValue &metric) const;
};

/// Without metrics it counts, without `bucketAggs` over time. Fails with InvalidInput, or NotImplemented for PPL and the like.
[[nodiscard]] Result<ElasticTarget> readElasticTarget(const DataQuery &query, const ElasticOptions &options);

/// Whether metrics of @p type are made of another one.
[[nodiscard]] bool isElasticPipeline(std::string_view type);

} // namespace mdash
