#include "features/datasources/queries/elastic/elastictarget.h"

#include "base/asciitext.h"
#include "base/queryinterval.h"
#include "base/utf8.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/prometheus/promtarget.h"
#include "features/datasources/queries/querymodel.h"
#include "panels/queries/labelfilters.h"

#include <set>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 defaultElasticSize = 500;

/// An unknown type with a field or a script is sent, and the server validates it. Any other unknown type is rejected here, because it would
/// be dropped silently.
void checkElasticMetric(ModelReader &reader, const JsonValue &metric)
{
    static const std::set<std::string_view> types{"count",          "avg",         "sum",         "min",         "max",
                                                  "extended_stats", "percentiles", "cardinality", "rate",        "top_metrics",
                                                  "bucket_script",  "logs",        "raw_data",    "raw_document"};
    const std::string_view type = metric["type"].string();
    const JsonValue settings = metric["settings"];
    const bool isLeftToServer =
        !type.empty() && !type.ends_with("_bucket") && (!metric["field"].string().empty() || !settings["script"].isNull());
    if (!types.contains(type) && !isElasticPipeline(type) && !isLeftToServer)
        reader.reject("metrics.type", metric["type"], userText("expected.elasticMetric", u"a metric such as count or avg"_s));
    reader.flag("metrics.hide", metric["hide"]);
    if (type == "logs" || type.starts_with("raw_")) {
        reader.number("metrics.settings.limit", settings["limit"]);
        reader.number("metrics.settings.size", settings["size"]);
        reader.choice("metrics.settings.sortDirection", settings["sortDirection"], {"asc", "desc"});
        reader.choice("metrics.settings.order", settings["order"], {"asc", "desc"});
    }
}

void checkElasticBucket(ModelReader &reader, const ElasticTarget &target, const JsonValue &bucket)
{
    const std::string_view type = bucket["type"].string();
    const JsonValue settings = bucket["settings"];
    for (const std::string name : {"size", "min_doc_count", "precision", "trimEdges"})
        reader.number("bucketAggs.settings." + name, settings[name]);
    if (type == "histogram" && settings["interval"].string() != "auto") // left over from a date_histogram
        reader.number("bucketAggs.settings.interval", settings["interval"]);
    const std::string order = textSetting(settings["orderBy"]), id = order.substr(0, order.find_first_of("[."));
    const bool isKnown = order.empty() || order == "_term" || order == "_key" || order == "_count" || target.metricWithId(id).exists();
    if (type == "terms" && !isKnown && !numberInText(id)) // the editor keeps the id of a metric that was removed
        reader.reject("bucketAggs.settings.orderBy", settings["orderBy"],
                      userText("expected.elasticOrderBy", u"_term, _count or the id of a metric"_s));
}

Result<void> checkElasticModel(const ElasticTarget &target)
{
    static const std::set<std::string_view> operators{"=", "!=", "<", "<=", ">", ">=", "=~", "!~", "=|", "!=|"};
    const JsonValue model = target.model.root();
    ModelReader reader(target.query.refId);
    for (const char *list : {"metrics", "bucketAggs"}) {
        if (!model[list].isArray() && !model[list].isNull())
            reader.reject(list, model[list], userText("expected.list", u"a list"_s));
    }
    reader.text("query", model["query"]);
    for (const JsonValue &metric : target.metrics)
        checkElasticMetric(reader, metric);
    for (const JsonValue &bucket : target.wantsDocuments() ? std::vector<JsonValue>() : target.buckets)
        checkElasticBucket(reader, target, bucket);
    for (const JsonValue &text : model["labelFilters"].elements()) {
        if (const auto filter = readLabelFilter(text.string()); !filter || !operators.contains(filter->operation))
            reader.reject("labelFilters", text, userText("expected.elasticFilter", u"a filter with one of = != < > =~ !~"_s));
    }
    return reader.done();
}

} // namespace

bool isElasticPipeline(std::string_view type)
{
    return type == "moving_avg" || type == "moving_fn" || type == "derivative" || type == "serial_diff" || type == "cumulative_sum";
}

qint64 elasticTermsLimit(const JsonValue &settings)
{
    const qint64 size = integerSetting(settings["size"]);
    return size > 0 ? size : defaultElasticSize;
}

qint64 ElasticTarget::documentLimit() const
{
    const JsonValue settings = metrics.front()["settings"];
    const qint64 size = integerSetting(settings["limit"], integerSetting(settings["size"]));
    return size > 0 ? std::min<qint64>(size, 10'000) : defaultElasticSize;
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
    constexpr std::size_t maxMetrics = 100, maxBuckets = 20;
    constexpr qint64 maxSteps = 10'000; // servers reject 65,536 buckets
    static const JsonDocument defaultValue =
        jsonOrEmpty(R"({"metrics":[{"id":"count","type":"count"}],"bucketAggs":[{"id":"time","type":"date_histogram"}]})");
    const Millis step =
        std::max(intervalOf(query, options.timeInterval, Millis(10'000)), calculateInterval(query.range, maxSteps, Millis(1)));
    ElasticTarget target{options, query, jsonOrEmpty(replacePromMacros(query.model, query.range, step, step)), step};
    const JsonValue model = target.model.root();
    const QString refId = fromUtf8(query.refId);
    if (const std::string kind = lowered(query.queryType);
        kind == "ppl" || kind == "dsl" || kind == "esql" || model["luceneQueryType"].string() == "Traces")
        return fail(ErrorCode::NotImplemented,
                    userText("elasticsearch.unsupportedLanguage",
                             u"Query %1: PPL, ES|QL, raw DSL and traces are not supported: expected a Lucene query"_s, refId));
    if (const std::string_view own = model["annotationIndex"].string(); !own.empty() && own != options.index) // it would widen the access
        return fail(ErrorCode::InvalidInput, userText("queries.unsupportedMember", u"Query %1: %2 is not supported"_s, refId, u"index"_s));
    target.metrics = (model["metrics"].elements().empty() ? defaultValue.root() : model)["metrics"].elements();
    target.buckets = (model["bucketAggs"].isArray() ? model : defaultValue.root())["bucketAggs"].elements();
    if (query.queryType == "annotations" && !model["timeField"].string().empty()) // in panels it is a stale copy of the source's setting
        target.options.timeField = model["timeField"].string();
    if (query.queryType == "annotations")
        target.timeEndField = model["timeEndField"].string();
    if (target.metrics.size() > maxMetrics || target.buckets.size() > maxBuckets)
        return fail(ErrorCode::InvalidInput,
                    userText("elasticsearch.tooManyAggregations", u"Query %1: expected at most %2 metrics and %3 bucketAggs"_s, refId,
                             maxMetrics, maxBuckets));
    if (target.buckets.empty() && !target.wantsDocuments())
        return fail(ErrorCode::InvalidInput,
                    userText("elasticsearch.bucketAggsEmpty",
                             u"Query %1: bucketAggs is empty: expected at least one, such as a date_histogram"_s, refId));
    return checkElasticModel(target).map([&] { return std::move(target); });
}

} // namespace mdash
