#include "features/datasources/queries/elastic/elasticbackend.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/answeredqueries.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/elastic/elasticbuckets.h"
#include "features/datasources/queries/elastic/elasticdocuments.h"
#include "features/datasources/queries/elastic/elasticsearchbody.h"
#include "features/datasources/queries/framevalues.h"
#include "features/datasources/queries/prometheus/promvariable.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "panels/queries/namedvalue.h"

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

/// Applies @p read to the response to a single search or to `_field_caps`.
template<class Out, class Read>
Result<Out> readElastic(const EgressResponse &response, const QString &product, Read read)
{
    const auto document = JsonDocument::parse(response.body, {.bytes = 65u << 20});
    const JsonValue root = document ? document->root() : JsonValue();
    const std::vector<JsonValue> all = root["responses"].elements();
    const JsonValue result = all.empty() ? root : all.front();
    if (result["error"]["type"].string() == "too_many_buckets_exception" || result["error"]["caused_by"]["max_buckets"].exists())
        return fail(ErrorCode::TooLarge,
                    userText("elasticsearch.tooManyBuckets",
                             u"%1 would exceed its search.max_buckets limit: choose a longer interval or fewer terms"_s, product));
    if (result["status"].integer(response.status) == 503 && result["error"].json().find("shard") != std::string::npos)
        return upstreamFailure(product, 503, "missing shards: " + std::string(elasticReason(result["error"])));
    if (response.status >= 300 || !result["error"].isNull() || (all.empty() && !root["fields"].isObject()))
        return upstreamFailure(product, static_cast<int>(result["status"].integer(response.status)), elasticReason(result["error"]));
    return read(result);
}

/// OpenSearch, and Elasticsearch up to 7.10, do not count an unavailable shard as failed. Skipped shards count as successful.
/// `terminated_early` means missing data only with `terminate_after`, which queries never send. OpenSearch 3 also sets it when it merely
/// stops counting hits.
bool lacksShards(const JsonValue &result)
{
    const JsonValue shards = result["_shards"], clusters = result["_clusters"];
    const auto total = shards["total"].integer();
    return shards["failed"].integer() > 0 || shards["successful"].integer(total) < total || result["timed_out"].boolean() ||
           clusters["skipped"].integer() + clusters["partial"].integer() + clusters["failed"].integer() > 0;
}

Result<Frames> elasticFrames(const JsonValue &result, const ElasticTarget &target, const std::string &search)
{
    auto frames = TRY(target.wantsDocuments() ? Frames{elasticDocumentFrame(result["hits"]["hits"], target)}
                                              : elasticBucketFrames(result["aggregations"], target));
    if (lacksShards(result)) {
        const std::vector<JsonValue> failures = result["_shards"]["failures"].elements();
        addWarning(frames, missingDataNotice(failures.empty() ? userText("elasticsearch.shardsMissing", u"some shards did not respond."_s)
                                                              : UserText::from(elasticReason(failures.front()["reason"]))));
    }
    const JsonValue total = result["hits"]["total"];
    const std::size_t hits = result["hits"]["hits"].size();
    const bool hasAll = total["relation"].string() != "gte" && std::cmp_equal(total["value"].integer(total.integer(-1)), hits);
    if (target.wantsDocuments() && !hasAll)
        noteLimitReached(frames.front(), hits, target.firstType() == "logs" ? "limit" : "size", target.documentLimit());
    signFrames(frames, target.query.refId, search);
    return frames;
}

Result<SentQuery> elasticQuery(const DataSourceSettings &source, const ElasticTarget &target)
{
    const std::string search = elasticSearchBody(target);
    const auto read = [target, search](const EgressResponse &response) {
        return readElastic<Frames>(response, target.options.product,
                                   [&](const JsonValue &result) { return elasticFrames(result, target, search); });
    };
    return elasticRequest(source, target.options.indicesIn(target.query.range), search).map([&](EgressRequest request) {
        return SentQuery{target.query.refId, std::move(request), read};
    });
}

/// Returns the query in the form `{"find": …}`. Also converts the queries of ad-hoc filters.
JsonDocument elasticLookup(std::string_view query)
{
    if (JsonDocument direct = jsonOrEmpty(query); direct.root()["find"].exists())
        return direct;
    std::string text = variableQueryText(query);
    if (const auto requested = parsePromVariable(text); requested && text.starts_with("label_")) {
        text.clear();
        JsonWriter(text)
            .beginObject()
            .member("find", requested->label.empty() ? "fields" : "terms")
            .member("field", requested->label)
            .endObject();
    }
    return jsonOrEmpty(text);
}

DataQuery elasticTermsQuery(const JsonValue &lookup, const TimeRange &range)
{
    const bool isByCount = lookup["orderBy"].string() == "doc_count";
    DataQuery query;
    query.range = range;
    JsonWriter json(query.model);
    json.beginObject().member("query", lookup["query"].string()).key("bucketAggs").beginArray().beginObject();
    json.member("id", "1").member("type", "terms").member("field", lookup["field"].string()).key("settings").beginObject();
    json.member("size", integerSetting(lookup["size"])).member("orderBy", isByCount ? "_count" : "_key");
    json.rawMember("script", lookup["script"].json()).rawMember("missing", lookup["missing"].json());
    json.member("order", lookup["order"].string(isByCount ? "desc" : "asc")).endObject().endObject().endArray().endObject();
    return query;
}

Result<ElasticValues> elasticOptionsIn(const Frames &frames, const JsonValue &meta)
{
    ElasticValues all;
    for (const Frame &frame : frames) {
        auto options = TRY(optionsInTable(frame, meta));
        all.insert(all.end(), options.begin(), options.end());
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

/// Runs a search, which needs the same permissions as a panel and fails if its sort field does not exist.
QFuture<Result<UserText>> ElasticBackend::checkHealth(const DataSourceSettings &source)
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
    return ask<UserText>(hurried(elasticRequest(source, options.allIndices(), search)), [options](const EgressResponse &response) {
        return readElastic<UserText>(response, options.product, [&](const JsonValue &result) -> Result<UserText> {
            if (result["_shards"]["total"].integer(1) == 0)
                return fail(ErrorCode::InvalidInput, userText("elasticsearch.indexNotFound", u"%1 is reachable, but has no index %2"_s,
                                                              options.product, options.allIndices()));
            return userText("elasticsearch.healthy", u"%1 data source is healthy."_s, options.product);
        });
    });
}

/// Handles the newer variable format: a panel query whose `meta` names the columns.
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
        return read(std::move(response)).and_then([&](const QueryStep &result) {
            return elasticOptionsIn(result.frames, model.root()["meta"]);
        });
    });
}

QFuture<Result<ElasticValues>> ElasticBackend::variableValues(const DataSourceSettings &source, std::string query, TimeRange range)
{
    const ElasticOptions options(source);
    const JsonDocument lookup = elasticLookup(query), whole = jsonOrEmpty(query);
    if (!lookup.root()["find"].exists() && whole.root()["metrics"].isArray())
        return optionsOfQuery(source, whole, range);
    Result<EgressRequest> request =
        fail(ErrorCode::InvalidInput, userText("elasticsearch.invalidVariableQuery",
                                               uR"(Variable query: expected {"find": "terms", "field": "…"} or {"find": "fields"})"_s));
    if (lookup.root()["find"].string() == "fields") {
        request = requestTo(source, options.pathOf("_field_caps"), "fields=*&ignore_unavailable=true");
    } else if (lookup.root()["find"].string() == "terms") {
        request = readElasticTarget(elasticTermsQuery(lookup.root(), range), options).and_then([&](const ElasticTarget &target) {
            return elasticRequest(source, options.indicesIn(range), elasticSearchBody(target));
        });
    }
    return ask<ElasticValues>(std::move(request), [lookup, product = options.product](const EgressResponse &response) {
        return readElastic<ElasticValues>(response, product, [&](const JsonValue &result) {
            ElasticValues values = elasticFieldNames(result["fields"], lookup.root()["type"].string());
            for (const JsonValue &bucket : result["aggregations"]["1"]["buckets"].elements()) {
                const std::string text = elasticKeyText(bucket);
                const bool isDate = bucket["key_as_string"].isString() && bucket["key"].isNumber() && text != "true" && text != "false";
                values.push_back(isDate ? NamedValue{text, bucket["key"].json()}.written() : text);
            }
            if (result["aggregations"]["1"]["sum_other_doc_count"].integer() > 0 || lacksShards(result))
                values.emplace_back(cutValuesMark);
            return values;
        });
    });
}

} // namespace mdash
