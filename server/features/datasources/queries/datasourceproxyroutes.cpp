#include "features/datasources/queries/datasourceproxyroutes.h"

#include "base/utf8.h"
#include "features/datasources/datasources/builtinsources.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/elastic/elasticoptions.h"
#include "features/datasources/queries/proxyrules.h"
#include "features/datasources/queries/queriesroutes.h"
#include "features/datasources/queries/replicarequest.h"
#include "features/datasources/queries/testdata/testdatabackend.h"
#include "features/datasources/queries/tokenforwarding.h"
#include "panels/queries/datasourcelist.h"
#include "panels/sourcetypes/sourcetype.h"
#include "platform/http/httpmetrics.h"
#include "platform/net/awssignature.h"
#include "platform/work/bodystream.h"
#include "platform/work/continuation.h"

#include <QUrlQuery>
#include <algorithm>
#include <array>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// What follows @p marker and @p segments further path segments in the path as it was sent, still encoded.
std::string_view encodedRest(std::string_view rawPath, std::string_view marker, int segments)
{
    const auto at = rawPath.find(marker);
    if (at == std::string_view::npos)
        return {};
    std::string_view rest = rawPath.substr(at + marker.size());
    for (; segments > 0; --segments) {
        const auto slash = rest.find('/');
        if (slash == std::string_view::npos)
            return {};
        rest.remove_prefix(slash + 1);
    }
    return rest;
}

std::string_view proxiedPathOf(const Request &request)
{
    return encodedRest(request.rawPath, request.param("id").isEmpty() ? "/datasources/proxy/uid/" : "/datasources/proxy/", 1);
}

/// Grafana's Go client encodes the slashes.
std::string resourceNameOf(const Request &request)
{
    return fromUtf8(encodedRest(request.rawPath, "/resources/", 0)).replace("%2F"_L1, "/"_L1, Qt::CaseInsensitive).toStdString();
}

/// Hands on the source's bytes at the client's pace.
class ClientSink final : public EgressSink
{
public:
    explicit ClientSink(std::shared_ptr<BodyStream> stream) : m_stream(std::move(stream)) {}
    void write(std::string_view bytes) override { m_stream->write(std::string(bytes)); }
    [[nodiscard]] bool isFull() const override { return m_stream->isFull(); }
    [[nodiscard]] bool isUnwanted() const override { return m_stream->isCancelled(); }
    void finish(bool isWhole) override { isWhole ? m_stream->finish() : m_stream->breakOff(); }

private:
    const std::shared_ptr<BodyStream> m_stream;
};

bool controlsCaching(std::string_view header)
{
    return header.ends_with("cache-control") || header == "surrogate-control" || header == "expires" || header == "pragma";
}

/// The head of the source's answer as ours, whose body comes through @p stream.
Result<Response> toAnswer(const Result<EgressResponse> &answer, const std::shared_ptr<BodyStream> &stream, bool isPrivate)
{
    if (!answer)
        return tl::unexpected(answer.error());
    const auto type = std::ranges::find(answer->headers, "content-type", &std::pair<std::string, std::string>::first);
    Response response = Response::stream(stream, type == answer->headers.end() ? "application/octet-stream" : type->second);
    response.status = answer->status == 401 ? 400 : answer->status; // a 401 would sign the browser out of us
    if (response.status == 204 || response.status == 304)
        response.body = std::string();
    response.headers = returnedHeaders(answer->headers);
    if (isPrivate) // the default, no-store, then applies to browsers and shared caches
        std::erase_if(response.headers, [](const auto &header) { return controlsCaching(header.first); });
    return response;
}

/// What the path of a Prometheus' label call asks, as a variable would; nullopt if it is another call.
std::optional<std::string> labelQuestion(std::string_view path, const QString &selector)
{
    constexpr std::string_view before = "api/v1/label/", after = "/values";
    if (path == "api/v1/labels")
        return "label_names()";
    if (!path.starts_with(before) || !path.ends_with(after) || path.size() <= before.size() + after.size())
        return std::nullopt;
    const std::string label(path.substr(before.size(), path.size() - before.size() - after.size()));
    return "label_values(" + (selector.isEmpty() ? std::string() : selector.toStdString() + ", ") + label + ')';
}

/// `start` and `end` in seconds; without them, the last hour.
TimeRange labelRange(const Request &request, TimePoint now)
{
    const auto time = [&request](std::string_view name, TimePoint fallback) {
        bool isNumber = false;
        const double seconds = request.query(name).value_or(QString()).toDouble(&isNumber);
        return isNumber && std::abs(seconds) < 1e12 ? TimePoint(Millis(std::llround(seconds * 1'000))) : fallback;
    };
    const TimePoint to = time("end", now);
    return {time("start", to - std::chrono::hours(1)), to};
}

std::string labelsJson(const std::vector<std::string> &values)
{
    return jsonBody([&values](JsonWriter &json) {
        json.beginObject().member("status", "success").key("data").beginArray();
        for (const std::string &value : values)
            json.value(value);
        json.endArray().endObject();
    });
}

QFuture<Result<Response>> sendProxied(Egress &egress, const Executor &executor, const Request &request, const DataSourceSettings &source,
                                      std::string_view path)
{
    FormText query;
    query.addEncoded(request.rawQuery).addEncoded(addedParameters(source));
    auto outgoing = requestTo(source, path, query.text());
    if (!outgoing)
        return readyFuture(Result<Response>(tl::unexpected(outgoing.error())));
    outgoing->method = methodName(request.method);
    outgoing->body = request.body;
    Headers headers = forwardedHeaders(request.headers);
    headers.insert(headers.end(), outgoing->headers.begin(), outgoing->headers.end()); // the stored ones come last
    outgoing->headers = std::move(headers);
    const auto stream = std::make_shared<BodyStream>();
    stream->onDrained([&egress] { egress.resume(); });
    outgoing->sink = std::make_shared<ClientSink>(stream);
    outgoing->isUnwanted = request.isUnwanted;
    const bool hasNodeToken = outgoing->aws && outgoing->aws->needsIdentity();
    return thenOn(executor, egress.send(std::move(*outgoing)),
                  [stream, hasNodeToken, isPrivate = source.forwardsOAuth](const Result<EgressResponse> &answer) -> Result<Response> {
                      if (hasNodeToken && answer && answer->status == 403) { // AWS quotes the signed headers, with the session token
                          stream->cancel();
                          return fail(ErrorCode::Forbidden,
                                      userText("infinity.status", u"The server returned HTTP status %1"_s, answer->status));
                      }
                      return toAnswer(answer, stream, isPrivate);
                  });
}

} // namespace

DataSourceProxyRoutes::DataSourceProxyRoutes(QueryService &queries, Egress &egress, Executor executor, const Clock &clock,
                                             ForwardedTokenSource tokens)
    : m_queries(queries), m_egress(egress), m_executor(std::move(executor)), m_clock(clock), m_forwarding(std::move(tokens), m_executor)
{
}

void DataSourceProxyRoutes::declare(Router &router)
{
    const Access asks = Access::to("datasources:query");
    const Handler proxies = [this](const Request &r, const Principal &c) { return proxy(r, c); };
    const Handler resources = [this](const Request &r, const Principal &c) { return resource(r, c); };
    for (const char *path : {"/api/prometheus/:uid/api/v1/rules", "/api/prometheus/:uid/api/v1/alerts"})
        router.add({Method::Get, path, Access::to("alert.rules.external:read"), 1_KiB, handler(this, &DataSourceProxyRoutes::ownAlerting)});
    const Effect changes = Effect::writes({"data-source", "uid id"})
                               .passingOnDryRun()
                               .worded(userText("auditAction.sentWriteRequest", u"{actor} sent a write request to {object}"_s));
    const Effect ofProxy = changes.unless(std::bind_front(&DataSourceProxyRoutes::onlyReads, this, false));
    const Effect ofResource = changes.unless(std::bind_front(&DataSourceProxyRoutes::onlyReads, this, true));
    constexpr std::array methods{Method::Get, Method::Post, Method::Put, Method::Patch, Method::Delete};
    for (const Method method : methods) {
        for (const char *prefix : {"/api/datasources/proxy/uid/:uid", "/api/datasources/proxy/:id"}) {
            router.add(forViewers({method, prefix, asks, ofProxy, 4_MiB, proxies}));
            router.add(forViewers({method, std::string(prefix) + "/*rest", asks, ofProxy, 4_MiB, proxies}));
        }
        for (const char *prefix : {"/api/datasources/uid/:uid/resources", "/api/datasources/:id/resources"}) {
            router.add(forViewers({method, prefix, asks, ofResource, 4_MiB, resources}));
            router.add(forViewers({method, std::string(prefix) + "/*rest", asks, ofResource, 4_MiB, resources}));
        }
    }
}

bool DataSourceProxyRoutes::onlyReads(bool isResource, const Request &request, const Principal &caller)
{
    const auto source =
        dataSourceRefOf(request).and_then([&](const auto &ref) { return m_queries.source(caller.orgId, ref, forwardedSessionOf(caller)); });
    if (!source) // the handler will not find it either, unless the database has recovered by then
        return source.error().code != ErrorCode::Unavailable && request.method != Method::Put && request.method != Method::Patch &&
               request.method != Method::Delete;
    const std::string &type = (*source)->type;
    const std::string path = isResource ? resourcePath(type, resourceNameOf(request)) : std::string(proxiedPathOf(request));
    // checkProxyCall() refuses all their writes, and those attempts must not fill the audit log.
    const bool isAnonymousViewer = caller.kind == Principal::Kind::Anonymous && caller.role < OrgRole::Editor;
    return isAnonymousViewer || isProxiedRead(type, request, path);
}

Reply DataSourceProxyRoutes::proxy(const Request &request, const Principal &caller)
{
    const auto ref = dataSourceRefOf(request);
    if (!ref)
        return Result<Response>(tl::unexpected(ref.error()));
    const auto source = m_queries.source(caller.orgId, *ref, forwardedSessionOf(caller));
    if (!source) {
        Error error = source.error();
        if (error.code == ErrorCode::NotFound)
            error.detail = userText("queries.dataSourceNotFound", u"Unable to find datasource"_s);
        return Result<Response>(tl::unexpected(error));
    }
    return forward(request, caller, **source, proxiedPathOf(request));
}

Reply DataSourceProxyRoutes::resource(const Request &request, const Principal &caller)
{
    const auto ref = dataSourceRefOf(request);
    if (!ref)
        return Result<Response>(tl::unexpected(ref.error()));
    const auto source = m_queries.source(caller.orgId, *ref, forwardedSessionOf(caller));
    if (!source)
        return Result<Response>(tl::unexpected(source.error()));
    const std::string rest = resourceNameOf(request);
    const std::string &type = (*source)->type;
    if (sourceTypeOf(type).has(SourceCapability::Scenarios) && rest == "scenarios")
        return Result<Response>(Response::json(TestDataBackend::scenariosJson()));
    if (type == selfMetricsType)
        return labels(request, **source, rest);
    if (queryLanguageOf(type) == QueryLanguage::Lucene && (rest == "_mapping" || rest == "_field_caps"))
        return forward(request, caller, **source, ElasticOptions(**source).pathOf(rest));
    if (!forwardsResources(type))
        return Result<Response>(fail(ErrorCode::NotFound, userText("common.notFound", u"Not found"_s)));
    return forward(request, caller, **source, resourcePath(type, rest));
}

/// The rules or alerts that a Prometheus or a Loki evaluates itself.
Reply DataSourceProxyRoutes::ownAlerting(const Request &request, const Principal &caller)
{
    const auto source = m_queries.source(caller.orgId, {{}, request.param("uid").toStdString()}, forwardedSessionOf(caller));
    if (!source)
        return Result<Response>(tl::unexpected(source.error()));
    const std::string &type = (*source)->type;
    const auto prefix = rulesPrefixOf(type);
    if (!prefix)
        return Result<Response>(
            fail(ErrorCode::InvalidInput, userText("queries.wrongDataSourceType",
                                                   u"expected a data source of type prometheus or loki, got one of type %1"_s, type)));
    const std::string path = request.path.substr(request.path.rfind("api/v1/"));
    return forward(request, caller, **source, *prefix + path);
}

/// The self metrics have no address to forward to, but editors ask every source of their language for labels.
Reply DataSourceProxyRoutes::labels(const Request &request, const DataSourceSettings &source, std::string_view path)
{
    const auto question = labelQuestion(path, request.query("match[]").value_or(QString()));
    if (!question)
        return Result<Response>(fail(ErrorCode::NotFound, userText("common.notFound", u"Not found"_s)));
    const TimeRange range = labelRange(request, m_clock.now());
    return whenFinished(m_queries.variableValues(source.orgId, {{}, source.uid}, *question, range, source.session),
                        [](const Result<std::vector<std::string>> &values) {
                            return values.map([](const std::vector<std::string> &found) { return Response::json(labelsJson(found)); });
                        });
}

Reply DataSourceProxyRoutes::forward(const Request &request, const Principal &caller, const DataSourceSettings &source, std::string_view path)
{
    if (const auto allowed = checkProxyCall(source, request, path, caller.role); !allowed)
        return Result<Response>(tl::unexpected(allowed.error()));
    if (queryLanguageOf(source.type) == QueryLanguage::HttpRequest && QUrlQuery(fromUtf8(request.rawQuery)).hasQueryItem(u"_method"_s))
        return Result<Response>(
            fail(ErrorCode::Forbidden,
                 userText("infinity.reservedName", u"A query must not set the header or parameter \"%1\""_s, u"_method"_s)));
    const bool mayUseReplicas = !source.replicas.empty() && isProxiedRead(source.type, request, path);
    if (source.session == SessionId{} && !mayUseReplicas) // saves the copy of the request
        return sendProxied(m_egress, m_executor, request, source, path);
    const auto send = [&egress = m_egress, executor = m_executor, forwarding = m_forwarding, request,
                       rest = std::string(path)](const DataSourceSettings &server, std::shared_ptr<const std::atomic<bool>> isUnwanted) {
        Request own = request;
        own.isUnwanted = std::move(isUnwanted);
        return forwarding.run(server, [&egress, executor, own = std::move(own), rest](const DataSourceSettings &withTokens) {
            return sendProxied(egress, executor, own, withTokens, rest);
        });
    };
    if (!mayUseReplicas)
        return send(source, request.isUnwanted);
    const auto hasFailed = [](const Result<Response> &response) {
        return response ? response->status >= 502 && response->status <= 504 : isConnectivityError(response.error());
    };
    return fromFirstWorkingReplica<Response>(m_queries.replicas(), source, {send, hasFailed}, request.isUnwanted);
}

} // namespace mdash
