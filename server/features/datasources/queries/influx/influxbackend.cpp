#include "features/datasources/queries/influx/influxbackend.h"

#include "base/try.h"
#include "features/datasources/queries/answeredqueries.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/influx/influxanswer.h"
#include "features/datasources/queries/influx/influxbuilder.h"
#include "features/datasources/queries/influx/influxreadonly.h"
#include "features/datasources/queries/prometheus/promvariable.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "panels/queries/namedvalue.h"

#include <QVersionNumber>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<EgressRequest> influxQlRequest(const DataSourceSettings &source, const InfluxOptions &options, const InfluxTarget &target,
                                      bool isChunked)
{
    FormText where, what;
    if (isChunked)
        where.add("chunked", "true");
    if (!options.database.empty())
        where.add("db", options.database);
    where.add("epoch", "ms");
    what.add("q", target.text);
    if (!options.usesPost)
        return requestTo(source, "query", where.addEncoded(what.text()).text());
    auto request = requestTo(source, "query", where.text());
    if (request) {
        request->method = "POST";
        request->headers.emplace_back("Content-Type", "application/x-www-form-urlencoded");
        request->body = what.text();
    }
    return request;
}

Result<EgressRequest> fluxRequest(const DataSourceSettings &source, const InfluxOptions &options, const InfluxTarget &target)
{
    FormText where;
    if (!options.organization.empty())
        where.add("org", options.organization);
    auto request = requestTo(source, "api/v2/query", where.text());
    if (!request)
        return request;
    request->method = "POST";
    request->headers.emplace_back("Content-Type", "application/json");
    request->headers.emplace_back("Accept", "text/csv");
    if (const std::string token = secretOf(source, "token").reveal().toStdString(); !token.empty() && source.accessToken.isEmpty())
        request->headers.emplace_back("Authorization", "Token " + token);
    JsonWriter json(request->body);
    json.beginObject().member("query", target.text).member("type", "flux");
    json.rawMember("dialect", R"({"annotations":["datatype","group","default"],"delimiter":",","header":true})").endObject();
    return request;
}

/// InfluxDB marks complete series as partial up to some release of 1.7.
bool marksOnlyCutSeries(const EgressResponse &response)
{
    return std::ranges::any_of(response.headers, [](const auto &header) {
        return header.first == "x-influxdb-version" &&
               QVersionNumber::fromString(QString::fromStdString(header.second).remove(u'v')) >= QVersionNumber(1, 8);
    });
}

Result<Frames> influxFrames(const EgressResponse &response, const InfluxTarget &target, bool &isInDoubt)
{
    auto frames = target.isFlux
                      ? parseFluxAnswer(response.body, response.status, target)
                      : parseInfluxAnswer(response.body, response.status, target, marksOnlyCutSeries(response) ? nullptr : &isInDoubt);
    if (frames && target.lacksFilters)
        addWarning(*frames,
                   userText("influxdb.filtersNeedWhere", u"The filters are only applied to InfluxQL queries that have a WHERE clause."_s));
    return frames;
}

/// A result that may have been cut is requested again with @p chunked, if given. The server then sends each chunk with a true mark.
QueryStep::Read influxReader(const InfluxTarget &target, std::optional<EgressRequest> chunked = {})
{
    return [target, chunked = std::move(chunked)](const EgressResponse &response) -> Result<QueryStep> {
        bool isInDoubt = false;
        Frames frames = TRY(influxFrames(response, target, isInDoubt));
        return isInDoubt && chunked ? QueryStep(*chunked, influxReader(target)) : QueryStep(std::move(frames));
    };
}

Result<SentQuery> influxQuery(const DataSourceSettings &source, const InfluxOptions &options, const DataQuery &query,
                              bool mayRequestAgain = true)
{
    const InfluxTarget target = TRY(readInfluxTarget(query, options));
    if (!options.allowsWrites)
        TRY(target.isFlux ? checkFluxOnlyReads(target.text) : checkInfluxQlOnlyReads(target.text));
    EgressRequest request = TRY(target.isFlux ? fluxRequest(source, options, target) : influxQlRequest(source, options, target, false));
    if (target.isFlux || !mayRequestAgain)
        return SentQuery{target.refId, std::move(request), influxReader(target)};
    EgressRequest chunked = TRY(influxQlRequest(source, options, target, true));
    chunked.keepsBeginning = true;
    return SentQuery{target.refId, std::move(request), influxReader(target, std::move(chunked))};
}

Result<SentQuery> rawInfluxQuery(const DataSourceSettings &source, const InfluxOptions &options, const std::string &text, TimeRange range)
{
    DataQuery query;
    query.range = range;
    JsonWriter(query.model).beginObject().member("query", text).member("rawQuery", true).endObject();
    return influxQuery(source, options, query, false);
}

/// Ad-hoc filters request their keys and values in Prometheus' form.
std::string influxVariableText(std::string_view query)
{
    std::string text = variableQueryText(query);
    if (!text.starts_with("label_"))
        return text;
    const auto asked = parsePromVariable(text);
    if (!asked)
        return text;
    return asked->label.empty() ? "SHOW TAG KEYS" : "SHOW TAG VALUES WITH KEY = " + influxName(asked->label);
}

} // namespace

QFuture<QueryResults> InfluxBackend::query(const DataSourceSettings &source, std::vector<DataQuery> queries)
{
    const auto options = readInfluxOptions(source);
    return sendAll(m_egress, m_executor, queries, [&](const DataQuery &query) {
        return options.and_then([&](const InfluxOptions &known) { return influxQuery(source, known, query); });
    });
}

QFuture<Result<UserText>> InfluxBackend::checkHealth(const DataSourceSettings &source)
{
    const auto options = readInfluxOptions(source);
    const auto sent = options.and_then(
        [&](const InfluxOptions &known) { return rawInfluxQuery(source, known, known.usesFlux ? "buckets()" : "SHOW MEASUREMENTS", {}); });
    if (!sent)
        return readyFuture(Result<UserText>(tl::unexpected(sent.error())));
    // SHOW MEASUREMENTS also succeeds for a database that does not exist, and buckets() does not involve the default bucket.
    const std::string probe =
        options->usesFlux ? "from(bucket: v.defaultBucket) |> range(start: -1s) |> limit(n: 1)" : "SELECT * FROM health LIMIT 1";
    const auto probing = rawInfluxQuery(source, *options, probe, {});
    const auto count = std::make_shared<std::size_t>();
    const auto readList = [count, probing, known = *options, read = sent->read](EgressResponse response) -> Result<QueryStep> {
        const QueryStep listed = TRY(read(std::move(response)));
        const std::vector<std::string> names = influxValues(listed.frames);
        *count = names.size();
        if (known.usesFlux ? known.defaultBucket.empty() || std::ranges::count(names, known.defaultBucket) > 0 : !names.empty())
            return listed;
        const SentQuery next = TRY(probing);
        return QueryStep(*hurried(next.request), next.read);
    };
    DataQuery query;
    query.memory = MemoryCharge(MemoryBudget(MemoryBudget::Owner::Request));
    return whenFinished(
        runSteps(m_egress, m_executor, query, QueryStep(*hurried(sent->request), readList)),
        [count, thing = std::string(options->usesFlux ? "buckets" : "measurements")](const QueryResult &result) -> Result<UserText> {
            if (result.error)
                return tl::unexpected(*result.error);
            return userText("influxdb.healthy", u"datasource is working. %1 %2 found"_s, *count, thing);
        });
}

QFuture<Result<std::vector<std::string>>> InfluxBackend::variableValues(const DataSourceSettings &source, std::string query, TimeRange range)
{
    const auto sent = readInfluxOptions(source).and_then(
        [&](const InfluxOptions &options) { return rawInfluxQuery(source, options, influxVariableText(query), range); });
    if (!sent)
        return readyFuture(Result<std::vector<std::string>>(tl::unexpected(sent.error())));
    return ask<std::vector<std::string>>(sent->request, [read = sent->read](EgressResponse response) {
        return read(std::move(response)).map([](const QueryStep &result) {
            std::vector<std::string> values = influxValues(result.frames);
            if (std::ranges::any_of(result.frames, mayBeIncomplete))
                values.emplace_back(cutValuesMark);
            return values;
        });
    });
}

} // namespace mdash
