#include "features/datasources/queries/proxyrules.h"

#include "base/commontexts.h"
#include "base/utf8.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "panels/sourcetypes/sourcetype.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

int hexValue(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    const char lower = static_cast<char>(c | 0x20);
    return lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : -1;
}

std::string decoded(std::string_view text)
{
    std::string plain;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '%' && i + 2 < text.size() && hexValue(text[i + 1]) >= 0 && hexValue(text[i + 2]) >= 0) {
            plain += static_cast<char>(hexValue(text[i + 1]) * 16 + hexValue(text[i + 2]));
            i += 2;
        } else {
            plain += text[i];
        }
    }
    return plain;
}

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

Result<void> refuseWrite(std::string_view method, QStringView product)
{
    return fail(ErrorCode::Forbidden,
                userText("queries.proxyMethodNotAllowed", u"non allow-listed %1s not allowed on proxied %2 datasource"_s,
                         QString::fromLatin1(method.data(), static_cast<qsizetype>(method.size())), product));
}

/// The type whose proxy rules apply to @p id, which can be a plugin that is not known but has a known API.
const SourceType &proxiedTypeOf(std::string_view id)
{
    const SourceType &own = sourceTypeOf(id);
    if (!own.id.empty())
        return own;
    const auto similar = std::ranges::find_if(
        sourceTypes(), [id](const SourceType &type) { return type.proxy.alsoFor && fromUtf8(id).contains(*type.proxy.alsoFor); });
    return similar == sourceTypes().end() ? own : *similar;
}

/// Loki, Mimir, VictoriaMetrics and Graphite accept these by GET too.
bool writesByAnyMethod(std::string_view path)
{
    constexpr std::string_view starts[] = {"ingester/",       "api/v1/admin/",      "snapshot/create",  "snapshot/delete",
                                           "internal/force_", "internal/reset",     "dashboard/delete", "delete/",
                                           "insert/",         "internal/partition/"};
    return path == "flush" || path == "-/reload" ||
           std::ranges::any_of(starts, [&](std::string_view start) { return path.starts_with(start); });
}

/// As requestTo() joins it.
std::string withoutOuterSlashes(std::string path)
{
    while (path.ends_with('/'))
        path.pop_back();
    path.erase(0, path.find_first_not_of('/'));
    return path;
}

/// Calls that look at data. Empty for a POST to a kind of source whose API is not known.
std::optional<bool> isReading(std::string_view type, std::string_view method, std::string_view path)
{
    if (writesByAnyMethod(path))
        return false;
    if (method != "POST")
        return method == "GET" || method == "HEAD";
    const auto &reads = proxiedTypeOf(type).proxy.readsByPost;
    return reads ? std::optional(fromUtf8(path).contains(*reads)) : std::nullopt;
}

} // namespace

Result<void> checkProxyCall(std::string_view type, std::string_view method, std::string_view encodedPath, OrgRole role)
{
    const std::string path = withoutOuterSlashes(decoded(encodedPath));
    if (leavesBase(path) || leavesBase(decoded(path)) || path.find('\0') != std::string::npos)
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"path"_s, userText("queries.invalidProxyPath", u"expected a path without . and .. segments"_s)));
    const bool isWrite = method == "POST" || method == "PUT" || method == "DELETE" || method == "PATCH";
    const SourceType &described = proxiedTypeOf(type);
    if (described.proxy.isRefused)
        return fail(ErrorCode::Forbidden,
                    userText("queries.noProxy", u"Data sources of type %1 are read-only and have no proxy: use /api/ds/query"_s, type));
    if (const auto &allowed = described.proxy.allowedWrites;
        isWrite && allowed && !fromUtf8(std::string(method) + ' ' + path).contains(*allowed))
        return refuseWrite(method, sourceTypeOf(described.family).name);
    if (role < OrgRole::Editor && !isReading(type, method, path).value_or(true))
        return fail(ErrorCode::Forbidden,
                    userText("queries.proxyWriteNeedsEditor", u"Requests that modify a data source require the Editor role"_s));
    return {};
}

bool isProxiedRead(std::string_view type, std::string_view method, std::string_view encodedPath)
{
    return isReading(type, method, withoutOuterSlashes(decoded(encodedPath))).value_or(false);
}

Headers forwardedHeaders(const Headers &fromClient)
{
    static const std::set<std::string_view> allowed{"accept", "accept-language", "content-type", "if-match", "if-none-match",
                                                    "if-modified-since", "range", "cache-control"};
    Headers kept;
    for (const auto &[name, value] : fromClient) {
        if (allowed.contains(name))
            kept.emplace_back(name, value);
    }
    return kept;
}

Headers returnedHeaders(const Headers &fromSource)
{
    static const std::set<std::string_view> dropped{"set-cookie", "set-cookie2", "connection", "keep-alive", "proxy-authenticate",
                                                    "proxy-authorization", "te", "trailer", "upgrade", "location", "refresh",
                                                    "content-security-policy", "content-security-policy-report-only", "content-type",
                                                    "www-authenticate", "server", "date", "strict-transport-security", "alt-svc",
                                                    "clear-site-data", "x-frame-options", "x-content-type-options",
                                                    "x-xss-protection", "service-worker-allowed", "nel", "report-to",
                                                    "reporting-endpoints", "x-sendfile"};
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
