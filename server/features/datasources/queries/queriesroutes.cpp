#include "features/datasources/queries/queriesroutes.h"

#include "api/codec/describedjson.h"
#include "api/sourcetest.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/datasources/settingwarnings.h"
#include "features/datasources/queries/infinity/chosenrequest.h"
#include "features/datasources/queries/postingqueries.h"
#include "features/datasources/queries/queryjson.h"
#include "features/datasources/queries/replicatedbackend.h"
#include "features/datasources/queries/tokenforwarding.h"
#include "model/failurereason.h"
#include "panels/queries/namedvalue.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<Response> toAnswer(const QueryResults &results, int statusOfFailure, bool isServerAdmin)
{
    for (const auto &[refId, result] : results) {
        if (result.error && result.error->messageId == "query.dataSourceNotFound"_L1)
            return tl::unexpected(*result.error);
    }
    const auto memory = chargeOutput(results);
    if (!memory)
        return tl::unexpected(memory.error());
    return chargedResponse(writeQueryResults(results, isServerAdmin), *memory, hasError(results) ? statusOfFailure : 200);
}

} // namespace

Result<Response> healthAnswer(const Result<UserText> &health, const UserTextList &warnings, int statusOfFailure, bool isServerAdmin)
{
    if (!health && health.error().code == ErrorCode::NotFound)
        return tl::unexpected(health.error());
    if (health)
        return Response::json(jsonOf(SourceTest{u"OK"_s, *health, warnings}));
    const UserText reason = withFailureReason(health.error(), isServerAdmin).detail;
    return Response::json(jsonOf(SourceTest{u"ERROR"_s, reason, warnings, health.error().messageId == partlyHealthyId}), statusOfFailure);
}

Result<DataSourceRef> dataSourceRefOf(const Request &request)
{
    if (const QString uid = request.param("uid"); !uid.isEmpty())
        return DataSourceRef{{}, uid.toStdString()};
    return request.idParam("id").transform([](qint64 id) { return DataSourceRef{DataSourceId{id}, {}}; });
}

QueriesRoutes::QueriesRoutes(QueryService &queries, Executor executor, const Clock &clock, bool answersMultiStatus)
    : m_queries(queries), m_executor(std::move(executor)), m_clock(clock), m_answersMultiStatus(answersMultiStatus)
{
}

void QueriesRoutes::declare(Router &router)
{
    const Access asks = Access::to("datasources:query");
    router.add(routeForQueries("/api/ds/query", asks, 4_MiB, handler(this, &QueriesRoutes::query)));
    router.add({Method::Get, "/api/datasources/uid/:uid/options", asks, 0, handler(this, &QueriesRoutes::options)});
    for (const Method method : {Method::Get, Method::Post}) {
        for (const char *pattern : {"/api/datasources/uid/:uid/health", "/api/datasources/:id/health"})
            router.add(
                {method, pattern, asks, Effect::reads(), 64_KiB, [this](const Request &r, const Principal &c) { return health(r, c); }});
    }
}

Reply QueriesRoutes::query(const Request &request, const Principal &caller)
{
    const auto body = request.json();
    if (!body)
        return Result<Response>(tl::unexpected(body.error()));
    auto queries = readQueryRequest(body->root(), m_clock.now());
    if (!queries)
        return Result<Response>(tl::unexpected(queries.error()));
    for (DataQuery &query : *queries)
        query.isUnwanted = request.isUnwanted;
    const int statusOfFailure = m_answersMultiStatus ? 207 : 400;
    const auto results = m_queries.run(caller.orgId, std::move(*queries), forwardedSessionOf(caller));
    if (results.isFinished()) // nothing to wait for: no way over another thread
        return toAnswer(takeResultOf(results), statusOfFailure, caller.isServerAdmin);
    return thenOn(m_executor, results, [statusOfFailure, isServerAdmin = caller.isServerAdmin](const QueryResults &done) {
        return toAnswer(done, statusOfFailure, isServerAdmin);
    });
}

Reply QueriesRoutes::health(const Request &request, const Principal &caller)
{
    const auto ref = dataSourceRefOf(request);
    if (!ref)
        return Result<Response>(tl::unexpected(ref.error()));
    const int statusOfFailure = request.queryBoolean("quiet") ? 200 : 400;
    const auto source = m_queries.source(caller.orgId, *ref, forwardedSessionOf(caller));
    const UserTextList warnings = source ? settingWarningsOf(fromUtf8((*source)->type), (*source)->jsonData) : UserTextList();
    return thenOn(m_executor, m_queries.checkHealth(caller.orgId, *ref, forwardedSessionOf(caller)),
                  [warnings, statusOfFailure, isServerAdmin = caller.isServerAdmin](const Result<UserText> &health) {
                      return healthAnswer(health, warnings, statusOfFailure, isServerAdmin);
                  });
}

/// The values of a variable query, for the pickers of editors.
Reply QueriesRoutes::options(const Request &request, const Principal &caller)
{
    const auto text = [&request](std::string_view name, const QString &fallback) {
        return request.query(name).value_or(fallback).toStdString();
    };
    const JsonDocument query = TRY(JsonDocument::parse(text("query", u"{}"_s)));
    const TimeRange range = TRY(parseTimeRange(text("from", u"now-1h"_s), text("to", u"now"_s), m_clock.now(), QTimeZone::utc()));
    if (hasPostingQuery(query.root()))
        return refusePostingQuery();
    const auto values = m_queries.variableValues(caller.orgId, {{}, request.param("uid").toStdString()}, query.root().json(), range,
                                                 forwardedSessionOf(caller));
    return thenOn(m_executor, values, [](const Result<std::vector<std::string>> &found) -> Result<Response> {
        if (!found)
            return tl::unexpected(found.error());
        return Response::json(jsonBody([&found](JsonWriter &json) {
            json.beginArray();
            for (const std::string &value : *found) {
                if (value != cutValuesMark)
                    json.value(NamedValue::read(value).value);
            }
            json.endArray();
        }));
    });
}

} // namespace mdash
