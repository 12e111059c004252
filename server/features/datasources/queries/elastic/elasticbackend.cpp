#include "features/queries/elastic/elasticbackend.h"

#include "base/utf8.h"
#include "features/queries/answeredqueries.h"
#include "features/queries/answerlimits.h"
#include "features/queries/datasourcehttp.h"
#include "features/queries/elastic/elasticbuckets.h"
#include "features/queries/elastic/elasticdocuments.h"
#include "features/queries/elastic/elasticsearchbody.h"
#include "features/queries/framevalues.h"
#include "features/queries/prometheus/promvariable.h"
#include "features/queries/querymodel.h"

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

using ElasticValues = std::vector<std::string>;

Result<EgressRequest> elasticRequest(const DataSourceSettings &source, const std::string &indices, const std::string &search)
{
    std::string head;
    JsonWriter(head)
        .beginObject()
        .member("search_type", "query_then_fetch")
        .member("ignore_unavailable", true)
        .member("index", indices)
        .endObject();
    return postTo(source, "_msearch", "application/x-ndjson", head + '\n' + search + '\n');
}

std::string_view elasticReason(const JsonValue &error)
{
    const std::vector<JsonValue> causes = error["root_cause"].elements();
    const std::string_view outer = error["caused_by"]["reason"].string(error["reason"].string(error.string()));
    return causes.empty() ? outer : causes.front()["reason"].string(outer);
}

/// What @p read makes of the answer to one search, or to `_field_caps`.
template<class Out, class Read>
Result<Out> readElastic(const EgressResponse &response, const QString &product, Read read)
{
    const auto document = JsonDocument::parse(response.body, {.bytes = 65u << 20});
    const JsonValue root = document ? document->root() : JsonValue();
    const std::vector<JsonValue> all = root["responses"].elements();
    const JsonValue answer = all.empty() ? root : all.front();
    if (answer["error"]["type"].string() == "too_many_buckets_exception" || answer["error"]["caused_by"]["max_buckets"].exists())
        return fail(ErrorCode::TooLarge,
                    u"%1 would make more buckets than its search.max_buckets: choose a longer interval or fewer terms"_s.arg(product));
    if (response.status >= 300 || !answer["error"].isNull() || (all.empty() && !root["fields"].isObject()))
        return upstreamFailure(product, static_cast<int>(answer["status"].integer(response.status)), elasticReason(answer["error"]));
    return read(answer);
}

Result<Frames> elasticFrames(const JsonValue &answer, const ElasticTarget &target, const std::string &search)
{
    auto frames = target.wantsDocuments() ? Frames{elasticDocumentFrame(answer["hits"]["hits"], target)}
                                          : elasticBucketFrames(answer["aggregations"], target);
    if (!frames)
        return frames;
    if (answer["_shards"]["failed"].integer() > 0 || answer["timed_out"].boolean()) {
        const std::vector<JsonValue> failures = answer["_shards"]["failures"].elements();
        const std::string words = "The answer is partial: " +
                                  std::string(failures.empty() ? "some shards did not answer." : elasticReason(failures.front()["reason"]));
        if (needsWholeAnswer(target.query))
            return upstreamFailure(target.options.product, 502, words);
        addWarning(*frames, words);
    }
    signFrames(*frames, target.query.refId, search);
    return frames;
}

Result<SentQuery> elasticQuery(const DataSourceSettings &source, const ElasticTarget &target)
{
    const std::string search = elasticSearchBody(target);
    const auto read = [target, search](const EgressResponse &response) {
        return readElastic<Frames>(response, target.options.product,
                                   [&](const JsonValue &answer) { return elasticFrames(answer, target, search); });
    };
    return elasticRequest(source, target.options.indicesIn(target.query.range), search).map([&](EgressRequest request) {
        return SentQuery{target.query.refId, std::move(request), read};
    });
}

/// `{"find": …}`, also for what ad-hoc filters ask.
JsonDocument elasticQuestion(std::string_view query)
{
    if (JsonDocument direct = jsonOrEmpty(query); direct.root()["find"].exists())
        return direct;
    std::string text = variableQueryText(query);
    if (const auto asked = parsePromVariable(text); asked && text.starts_with("label_")) {
        text.clear();
        JsonWriter(text).beginObject().member("find", asked->label.empty() ? "fields" : "terms").member("field", asked->label).endObject();
    }
    return jsonOrEmpty(text);
}

DataQuery elasticTermsQuery(const JsonValue &question, const TimeRange &range)
{
    const bool isByCount = question["orderBy"].string() == "doc_count";
    DataQuery query;
    query.range = range;
    JsonWriter json(query.model);
    json.beginObject().member("query", question["query"].string()).key("bucketAggs").beginArray().beginObject();
    json.member("id", "1").member("type", "terms").member("field", question["field"].string()).key("settings").beginObject();
    json.member("size", wholeSetting(question["size"])).member("orderBy", isByCount ? "_count" : "_key");
    json.rawMember("script", question["script"].json()).rawMember("missing", question["missing"].json());
    json.member("order", question["order"].string(isByCount ? "desc" : "asc")).endObject().endObject().endArray().endObject();
    return query;
}

Result<ElasticValues> elasticOptionsIn(const Frames &frames, const JsonValue &meta)
{
    ElasticValues all;
    for (const Frame &frame : frames) {
        auto options = optionsInTable(frame, meta);
        if (!options)
            return options;
        all.insert(all.end(), options->begin(), options->end());
    }
    return all;
}

ElasticValues elasticFieldNames(const JsonValue &fields, std::string_view wanted)
{
    static const std::set<std::string_view> numbers{"long",  "integer",    "short",        "byte",         "double",
                                                    "float", "half_float", "scaled_float", "unsigned_long"};
    const auto fits = [wanted](const JsonMember &type) {
        return type.key != "object" && (type.key.starts_with(wanted) || (wanted == "number" && numbers.contains(type.key)) ||
                                        (wanted == "string" && type.key == "text"));
    };
    ElasticValues found;
    for (const auto &[name, types] : fields.members()) {
        if (!name.starts_with('_') && std::ranges::any_of(types.members(), fits))
            found.emplace_back(name);
    }
    std::ranges::sort(found);
    return found;
}

} // namespace

QFuture<QueryResults> ElasticBackend::query(const DataSourceSettings &source, std::vector<DataQuery> queries)
{
    const ElasticOptions options(source);
    return sendAll(m_egress, m_executor, queries, [&](const DataQuery &query) {
        return readElasticTarget(query, options).and_then([&](const ElasticTarget &target) { return elasticQuery(source, target); });
    });
}

/// By a search, which needs no more rights than panels do, and fails if the field that it sorts by is not there.
QFuture<Result<std::string>> ElasticBackend::checkHealth(const DataSourceSettings &source)
{
    const ElasticOptions options(source);
    std::string search;
    JsonWriter(search)
        .beginObject()
        .member("size", 1)
        .member("terminate_after", 1)
        .member("_source", false)
        .key("sort")
        .beginArray()
        .value(options.timeField)
        .endArray()
        .endObject();
    return ask<std::string>(hurried(elasticRequest(source, options.allIndices(), search)), [options](const EgressResponse &response) {
        return readElastic<std::string>(response, options.product, [&](const JsonValue &answer) -> Result<std::string> {
            if (answer["_shards"]["total"].integer(1) == 0)
                return fail(ErrorCode::InvalidInput,
                            u"%1 answers, but has no index %2"_s.arg(options.product, fromUtf8(options.allIndices())));
            return options.product.toStdString() + " data source is healthy.";
        });
    });
}

/// The newer form of a variable: a query as panels have it, whose `meta` names the columns.
QFuture<Result<ElasticValues>> ElasticBackend::optionsOfQuery(const DataSourceSettings &source, const JsonDocument &model, TimeRange range)
{
    DataQuery query;
    query.range = range;
    query.model = model.root().json();
    query.queryType = model.root()["queryType"].string();
    query.appliesFormat = false;
    const auto sent = readElasticTarget(query, ElasticOptions(source)).and_then([&](const ElasticTarget &target) {
        return elasticQuery(source, target);
    });
    if (!sent)
        return readyFuture(Result<ElasticValues>(tl::unexpected(sent.error())));
    return ask<ElasticValues>(sent->request, [model, read = sent->read](EgressResponse response) {
        return read(std::move(response)).and_then([&](const Frames &frames) { return elasticOptionsIn(frames, model.root()["meta"]); });
    });
}

QFuture<Result<ElasticValues>> ElasticBackend::variableValues(const DataSourceSettings &source, std::string query, TimeRange range)
{
    const ElasticOptions options(source);
    const JsonDocument question = elasticQuestion(query), whole = jsonOrEmpty(query);
    if (!question.root()["find"].exists() && whole.root()["metrics"].isArray())
        return optionsOfQuery(source, whole, range);
    Result<EgressRequest> request =
        fail(ErrorCode::InvalidInput, uR"(The variable's query: expected {"find": "terms", "field": "…"} or {"find": "fields"})"_s);
    if (question.root()["find"].string() == "fields") {
        request = requestTo(source, options.pathOf("_field_caps"), "fields=*&ignore_unavailable=true");
    } else if (question.root()["find"].string() == "terms") {
        request = readElasticTarget(elasticTermsQuery(question.root(), range), options).and_then([&](const ElasticTarget &target) {
            return elasticRequest(source, options.indicesIn(range), elasticSearchBody(target));
        });
    }
    return ask<ElasticValues>(std::move(request), [question, product = options.product](const EgressResponse &response) {
        return readElastic<ElasticValues>(response, product, [&](const JsonValue &answer) {
            ElasticValues values = elasticFieldNames(answer["fields"], question.root()["type"].string());
            std::ranges::transform(answer["aggregations"]["1"]["buckets"].elements(), std::back_inserter(values), elasticKeyText);
            return values;
        });
    });
}

} // namespace mdash
