#include "features/datasources/queries/proxyrules.h"

#include "base/asciitext.h"
#include "base/commontexts.h"
#include "base/utf8.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "features/datasources/queries/elastic/elasticproxy.h"
#include "features/datasources/queries/influx/influxproxy.h"
#include "features/datasources/queries/querymodel.h"
#include "panels/sourcetypes/sourcetype.h"
#include "platform/http/httpmetrics.h"
#include "platform/http/uri.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool leavesBase(std::string_view path)
{
    std::string part;
    for (std::size_t i = 0; i <= path.size(); ++i) {
        if (i < path.size() && path[i] != '/' && path[i] != '\\') {
            part += path[i];
            continue;
        }
        if (part == ".." || part == "." || part.starts_with("..;")) // Java servers drop what follows a semicolon
            return true;
        part.clear();
    }
    return false;
}

/// The type whose proxy rules apply to @p written, which can be a plugin that is not known but has a known API.
const SourceType &proxiedTypeOf(std::string_view written)
{
    const std::string id = lowered(written);
    const SourceType &own = sourceTypeOf(id);
    if (!own.id.empty())
        return own;
    const auto similar = std::ranges::find_if(
        sourceTypes(), [&id](const SourceType &type) { return type.proxy.alsoFor && fromUtf8(id).contains(*type.proxy.alsoFor); });
    return similar == sourceTypes().end() ? own : *similar;
}

/// Loki, Mimir, Tempo, VictoriaMetrics and Graphite accept these by GET too, and some of them also below a prefix.
bool writesByAnyMethod(std::string path)
{
    static const QRegularExpression writes(
        uR"(^(delete|insert)/|^(flush|shutdown)$|(^|/)(-/reload$|ingester/(flush|shutdown)|api/v1/admin/|snapshot/(create|delete))"
        uR"(|internal/(force_|reset|partition/)|dashboard/delete|tags/(del|tag|tagMulti)Series))"_s);
    const auto repeatedSlashes = std::ranges::unique(path, [](char one, char next) { return one == '/' && next == '/'; });
    path.erase(repeatedSlashes.begin(), repeatedSlashes.end());
    return fromUtf8(path).contains(writes);
}

/// As requestTo() joins it.
std::string withoutOuterSlashes(std::string path)
{
    while (path.ends_with('/'))
        path.pop_back();
    path.erase(0, path.find_first_not_of('/'));
    return path;
}

struct ProxiedPath
{
    explicit ProxiedPath(std::string_view encoded)
        : text(withoutOuterSlashes(percentDecode(encoded))),
          hasEncodedSlash(std::ranges::count(percentDecode(percentDecode(encoded)), '/') > std::ranges::count(encoded, '/'))
    {}

    std::string text; // decoded
    bool hasEncodedSlash;
};

/// What a method and a path say about a request.
enum class ProxiedCall {
    ListedRead, // open to Viewers
    OtherRead, // can show what no panel does, such as the server's configuration
    Unknown, // a POST to an API that is not known, which many use for queries
    AllowedWrite, // of rules or silences
    Write,
};

bool matchesProxyPattern(const std::optional<QRegularExpression> &pattern, std::string_view text)
{
    return pattern && fromUtf8(text).contains(*pattern);
}

ProxiedCall proxiedCallOf(const SourceType &type, const Request &request, const ProxiedPath &path)
{
    const bool isGet = request.method == Method::Get || request.method == Method::Head, isPost = request.method == Method::Post;
    const SourceProxyRules &rules = type.proxy;
    const bool isApiKnown = rules.reads.has_value();
    // Elasticsearch takes an encoded slash for a part of a name, but a gateway before it may not.
    const bool isAmbiguous = path.hasEncodedSlash && type.language == QueryLanguage::Lucene;
    const auto isListedIn = [&](const auto &pattern) { return !isAmbiguous && matchesProxyPattern(pattern, path.text); };
    if (writesByAnyMethod(path.text))
        return ProxiedCall::Write;
    if (isGet && (!isApiKnown || isListedIn(rules.reads)))
        return ProxiedCall::ListedRead;
    if ((isGet || isPost) && isListedIn(rules.readsByPost))
        return ProxiedCall::ListedRead;
    if (isGet) // VictoriaMetrics stores the samples in the body of a GET
        return request.body.empty() ? ProxiedCall::OtherRead : ProxiedCall::Write;
    if (isPost && !isApiKnown)
        return ProxiedCall::Unknown;
    const std::string call = std::string(methodName(request.method)) + ' ' + path.text;
    return matchesProxyPattern(rules.allowedWrites, call) ? ProxiedCall::AllowedWrite : ProxiedCall::Write;
}

/// For the types whose path for queries also takes writes.
Result<void> checkProxiedStatements(const SourceType &type, const Request &request, const ProxiedPath &path)
{
    return type.language == QueryLanguage::InfluxQl ? checkInfluxRequestOnlyReads(request, path.text) : Result<void>();
}

QString shownProxyCall(const Request &request, const ProxiedPath &path)
{
    return fromUtf8(std::string(methodName(request.method)) + " /" + path.text).left(200);
}

bool allowsProxiedWrites(const DataSourceSettings &source)
{
    return isSettingOn(jsonOrEmpty(source.jsonData).root()["allowWrites"]);
}

Result<void> checkCallOfViewer(const DataSourceSettings &source, const Request &request, const ProxiedPath &path)
{
    const auto refuse = [&] {
        return fail(ErrorCode::Forbidden,
                    userText("queries.proxyNeedsEditor", u"%1 is not among the reads that a Viewer may send to this data source"_s,
                             shownProxyCall(request, path)));
    };
    const SourceType &type = proxiedTypeOf(source.type);
    if (proxiedCallOf(type, request, path) != ProxiedCall::ListedRead)
        return refuse();
    if (auto statements = checkProxiedStatements(type, request, path); !statements) // its error advises allowWrites
        return allowsProxiedWrites(source) ? refuse() : statements;
    return type.language == QueryLanguage::Lucene ? checkOnlyOwnIndices(ElasticOptions(source), request, path.text) : Result<void>();
}

Result<void> checkCallOfEditor(const DataSourceSettings &source, const Request &request, const ProxiedPath &path)
{
    if (allowsProxiedWrites(source))
        return {};
    const SourceType &type = proxiedTypeOf(source.type);
    if (proxiedCallOf(type, request, path) == ProxiedCall::Write)
        return fail(ErrorCode::Forbidden,
                    userText("queries.proxyReadOnly", u"%1 can change data, so it needs the data source's allowWrites"_s,
                             shownProxyCall(request, path)),
                    u"query.readOnly"_s);
    return checkProxiedStatements(type, request, path);
}

} // namespace

Result<void> checkProxyCall(const DataSourceSettings &source, const Request &request, std::string_view encodedPath, OrgRole role)
{
    const ProxiedPath path(encodedPath);
    if (leavesBase(path.text) || leavesBase(percentDecode(path.text)) || path.text.find('\0') != std::string::npos)
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"path"_s, userText("queries.invalidProxyPath", u"expected a path without . and .. segments"_s)));
    if (const SourceConnection connection = proxiedTypeOf(source.type).connection;
        connection == SourceConnection::Database || connection == SourceConnection::Own)
        return fail(ErrorCode::Forbidden,
                    userText("queries.typeHasNoProxy", u"Data sources of type %1 have no proxy: use /api/ds/query"_s, source.type));
    return role < OrgRole::Editor ? checkCallOfViewer(source, request, path) : checkCallOfEditor(source, request, path);
}

bool isProxiedRead(std::string_view type, const Request &request, std::string_view encodedPath)
{
    const SourceType &described = proxiedTypeOf(type);
    const ProxiedPath path(encodedPath);
    const ProxiedCall call = proxiedCallOf(described, request, path);
    return (call == ProxiedCall::ListedRead || call == ProxiedCall::OtherRead) && checkProxiedStatements(described, request, path);
}

Headers forwardedHeaders(const Headers &fromClient)
{
    static const std::set<std::string_view> allowed{"accept",        "accept-language",   "content-type", "if-match",
                                                    "if-none-match", "if-modified-since", "range",        "cache-control"};
    Headers kept;
    for (const auto &[name, value] : fromClient) {
        if (allowed.contains(name))
            kept.emplace_back(name, value);
    }
    return kept;
}

Headers returnedHeaders(const Headers &fromSource)
{
    static const std::set<std::string_view> dropped{"set-cookie",
                                                    "set-cookie2",
                                                    "connection",
                                                    "keep-alive",
                                                    "proxy-authenticate",
                                                    "proxy-authorization",
                                                    "te",
                                                    "trailer",
                                                    "upgrade",
                                                    "location",
                                                    "refresh",
                                                    "content-security-policy",
                                                    "content-security-policy-report-only",
                                                    "content-type",
                                                    "www-authenticate",
                                                    "server",
                                                    "date",
                                                    "strict-transport-security",
                                                    "alt-svc",
                                                    "clear-site-data",
                                                    "x-frame-options",
                                                    "x-content-type-options",
                                                    "x-xss-protection",
                                                    "service-worker-allowed",
                                                    "nel",
                                                    "report-to",
                                                    "reporting-endpoints",
                                                    "x-sendfile"};
    Headers kept;
    for (const auto &[name, value] : fromSource) {
        const bool isForBalancer = name.starts_with("x-accel-"); // with X-Accel-Redirect, nginx would send a file of its own
        if (!dropped.contains(name) && !name.starts_with("access-control-") && !isForBalancer)
            kept.emplace_back(name, value);
    }
    kept.emplace_back("Content-Security-Policy", "sandbox");
    return kept;
}

std::string addedParameters(const DataSourceSettings &source)
{
    const std::string &name = sourceTypeOf(source.type).proxy.databaseParameter;
    FormText form;
    if (!name.empty() && !source.database.empty())
        form.add(name, source.database);
    return form.text();
}

bool forwardsResources(std::string_view type)
{
    return proxiedTypeOf(type).proxy.resources.has_value();
}

std::optional<std::string> rulesPrefixOf(std::string_view type)
{
    return proxiedTypeOf(type).proxy.rulesPrefix;
}

std::string resourcePath(std::string_view type, std::string_view path)
{
    while (path.starts_with('/'))
        path.remove_prefix(1);
    for (const auto &[pattern, replacement] : proxiedTypeOf(type).proxy.resources.value_or(SourceProxyRules::Rewrites())) {
        if (QString text = fromUtf8(path); text.contains(pattern))
            return text.replace(pattern, replacement).toStdString();
    }
    return std::string(path);
}

} // namespace mdash
