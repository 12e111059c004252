#include "features/queries/elastic/elastictarget.h"

#include "base/asciitext.h"
#include "base/queryinterval.h"
#include "base/utf8.h"
#include "features/queries/prometheus/promtarget.h"
#include "features/queries/querymodel.h"

using namespace Qt::StringLiterals;

namespace mdash {

bool isElasticPipeline(std::string_view type)
{
    return type == "moving_avg" || type == "moving_fn" || type == "derivative" || type == "serial_diff" || type == "cumulative_sum";
}

JsonValue ElasticTarget::metricWithId(std::string_view id) const
{
    const auto found = std::ranges::find_if(metrics, [id](const JsonValue &metric) { return textSetting(metric["id"]) == id; });
    return found == metrics.end() ? JsonValue() : *found;
}

JsonValue ElasticTarget::inputOf(const JsonValue &metric) const
{
    const JsonValue input = metricWithId(textSetting(metric["field"]));
    return input.exists() ? input : metricWithId(textSetting(metric["pipelineAgg"]));
}

Result<ElasticTarget> readElasticTarget(const DataQuery &query, const ElasticOptions &options)
{
    constexpr std::size_t mostMetrics = 100, mostBuckets = 20;
    constexpr qint64 mostSteps = 10'000; // servers refuse 65,536 buckets
    static const JsonDocument usual =
        jsonOrEmpty(R"({"metrics":[{"id":"count","type":"count"}],"bucketAggs":[{"id":"time","type":"date_histogram"}]})");
    const Millis step =
        std::max(intervalOf(query, options.timeInterval, Millis(10'000)), calculateInterval(query.range, mostSteps, Millis(1)));
    ElasticTarget target{options, query, jsonOrEmpty(replacePromMacros(query.model, query.range, step, step)), step};
    const JsonValue model = target.model.root();
    const QString refId = fromUtf8(query.refId);
    if (const std::string kind = lowered(query.queryType);
        kind == "ppl" || kind == "dsl" || kind == "esql" || model["luceneQueryType"].string() == "Traces")
        return fail(ErrorCode::NotImplemented,
                    u"Query %1: PPL, ES|QL, raw DSL and traces are not supported: expected a Lucene query"_s.arg(refId));
    target.metrics = (model["metrics"].elements().empty() ? usual.root() : model)["metrics"].elements();
    target.buckets = (model["bucketAggs"].isArray() ? model : usual.root())["bucketAggs"].elements();
    if (query.queryType == "annotations" && !model["timeField"].string().empty()) // in panels it is an old copy of the source's
        target.options.timeField = model["timeField"].string();
    if (target.metrics.size() > mostMetrics || target.buckets.size() > mostBuckets)
        return fail(ErrorCode::InvalidInput,
                    u"Query %1: expected at most %2 metrics and %3 bucketAggs"_s.arg(refId).arg(mostMetrics).arg(mostBuckets));
    if (target.buckets.empty() && !target.wantsDocuments())
        return fail(ErrorCode::InvalidInput,
                    u"Query %1: bucketAggs is empty: expected at least one, such as a date_histogram"_s.arg(refId));
    return target;
}

} // namespace mdash
