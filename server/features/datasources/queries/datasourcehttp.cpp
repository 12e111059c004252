#include "features/datasources/queries/datasourcehttp.h"

#include "base/asciitext.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/datasources/sigv4settings.h"
#include "features/datasources/queries/querymodel.h"
#include "panels/sourcetypes/sourcetype.h"
#include "platform/net/awssignature.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The longest wait for a data source that its settings may ask for.
constexpr qint64 mostSeconds = 300;

std::string joined(std::string_view base, std::string_view path, std::string_view query)
{
    base = base.substr(0, base.find('#'));
    const auto mark = base.find('?');
    std::string_view baseQuery = mark == std::string_view::npos ? std::string_view{} : base.substr(mark + 1);
    base = base.substr(0, mark);
    while (base.ends_with('/'))
        base.remove_suffix(1);
    while (path.starts_with('/'))
        path.remove_prefix(1);
    std::string url(base);
    if (!path.empty())
        url.append("/").append(path);
    for (const std::string_view part : {baseQuery, query}) {
        if (!part.empty())
            url.append(url.find('?') == std::string::npos ? "?" : "&").append(part);
    }
    return url;
}

/// Whether @p c may stand in the query of a URL as it is.
bool isQueryCharacter(char c)
{
    constexpr std::string_view excluded = "\"#<>\\^`{|}";
    return c > ' ' && c < '\x7f' && excluded.find(c) == std::string_view::npos;
}

void addOwnHeaders(EgressRequest &request, const DataSourceSettings &source, const JsonValue &json)
{
    constexpr std::string_view prefix = "httpHeaderName";
    for (const auto &[key, value] : json.members()) {
        if (!key.starts_with(prefix) || value.string().empty())
            continue;
        const Secret secret = secretOf(source, "httpHeaderValue" + std::string(key.substr(prefix.size())));
        request.headers.emplace_back(value.string(), secret.reveal().toStdString());
    }
}

/// The caller's tokens replace stored headers of the same name, and Basic authentication.
void addForwardedTokens(EgressRequest &request, const DataSourceSettings &source)
{
    if (source.accessToken.isEmpty())
        return;
    std::erase_if(request.headers,
                  [](const auto &header) { return lowered(header.first) == "authorization" || lowered(header.first) == "x-id-token"; });
    request.basicUser.clear();
    request.headers.emplace_back("Authorization", "Bearer " + source.accessToken.reveal().toStdString());
    if (!source.idToken.isEmpty())
        request.headers.emplace_back("X-ID-Token", source.idToken.reveal().toStdString());
}

/// The credentials that only one type of data source has.
void addProductCredentials(EgressRequest &request, const DataSourceSettings &source, const JsonValue &json)
{
    if (const Secret key = secretOf(source, "apiKey"); isSettingOn(json["apiKeyAuth"]) && !key.isEmpty())
        request.headers.emplace_back("Authorization", "ApiKey " + key.reveal().toStdString());
    for (const char *name : {"AccountID", "ProjectID"}) {
        if (std::string tenant = textSetting(json["multitenancyHeaders"][name]); !tenant.empty() && !hasHeader(request, name))
            request.headers.emplace_back(name, std::move(tenant));
    }
    if (sourceTypeOf(source.type).language != QueryLanguage::InfluxQl || source.user.empty() || source.basicAuth)
        return;
    const Secret password = secretOf(source, "password");
    const bool isHeaderTaken =
        !source.accessToken.isEmpty() || source.url.find('@') != std::string::npos || hasHeader(request, "Authorization");
    if (isHeaderTaken) { // by the credentials of a gateway
        request.url += request.url.find('?') == std::string::npos ? '?' : '&';
        request.url += FormText().add("u", source.user).add("p", password.reveal().toStdString()).text();
    } else {
        request.basicUser = source.user;
        request.basicPassword = password;
    }
}

void addTls(EgressRequest &request, const DataSourceSettings &source, const JsonValue &json)
{
    request.tlsSkipVerify = isSettingOn(json["tlsSkipVerify"]);
    request.tlsServerName = json["serverName"].string();
    if (isSettingOn(json["tlsAuthWithCACert"]))
        request.tlsCaCert = secretOf(source, "tlsCACert");
    if (isSettingOn(json["tlsAuth"])) {
        request.tlsClientCert = secretOf(source, "tlsClientCert");
        request.tlsClientKey = secretOf(source, "tlsClientKey");
    }
}

} // namespace

void FormText::separate()
{
    if (!m_text.empty())
        m_text += '&';
}

FormText &FormText::add(std::string_view name, std::string_view value)
{
    separate();
    m_text += percentEncode(name);
    m_text += '=';
    m_text += percentEncode(value);
    return *this;
}

FormText &FormText::addEncoded(std::string_view pairs)
{
    while (pairs.starts_with('&') || pairs.starts_with('?'))
        pairs.remove_prefix(1);
    if (pairs.empty())
        return *this;
    separate();
    for (const char &c : pairs)
        m_text += isQueryCharacter(c) ? std::string(1, c) : percentEncode({&c, 1});
    return *this;
}

Result<EgressRequest> requestTo(const DataSourceSettings &source, std::string_view path, std::string_view query)
{
    if (source.url.empty())
        return fail(
            ErrorCode::InvalidInput,
            userText("queries.urlMissing", u"Data source \"%1\" has no URL: expected a URL such as http://localhost:9090"_s, source.name));
    const auto document = JsonDocument::parse(source.jsonData);
    const JsonValue json = document ? document->root() : JsonValue();
    EgressRequest request;
    request.server = userText("queries.namedDataSource", u"Data source \"%1\""_s, source.name);
    request.pool = std::to_string(source.id.value); // so that a slow tenant does not delay the others of its host
    const bool hasScheme = source.url.find("://") != std::string::npos;
    request.url = joined(hasScheme ? source.url : "http://" + source.url, path, query);
    if (source.basicAuth) {
        request.basicUser = source.basicAuthUser;
        request.basicPassword = secretOf(source, "basicAuthPassword");
    }
    if (const qint64 seconds = integerSetting(json["timeout"]); seconds > 0)
        request.timeout = std::chrono::seconds(std::min(seconds, mostSeconds));
    addOwnHeaders(request, source, json);
    addProductCredentials(request, source, json);
    addForwardedTokens(request, source);
    addTls(request, source, json);
    if (const std::string_view service = sigV4ServiceOf(source.type, json); !service.empty())
        request.aws = TRY(awsCredentialsOf(source, sigV4Names, service));
    return request;
}

Result<EgressRequest> postTo(const DataSourceSettings &source, std::string_view path, const char *contentType, std::string body)
{
    auto request = requestTo(source, path);
    if (request) {
        request->method = "POST";
        request->headers.emplace_back("Content-Type", contentType);
        request->body = std::move(body);
    }
    return request;
}

tl::unexpected<Error> upstreamFailure(const QString &product, int status, std::string_view words)
{
    const QString id = u"query.upstream"_s;
    if (status == 401 || (status == 403 && words.empty()))
        return fail(ErrorCode::BadGateway,
                    userText("queries.credentialsRejected", u"%1 rejected the credentials (HTTP status %2)"_s, product, status), id);
    if (words.empty() && status >= 500)
        return fail(ErrorCode::BadGateway,
                    userText("queries.serverError", u"%1 failed with HTTP status %2: check its log"_s, product, status), id);
    if (words.empty())
        return fail(ErrorCode::BadGateway,
                    userText("queries.unexpectedResponse", u"The data source did not return a valid %1 response (HTTP status %2)"_s,
                             product, status),
                    id);
    return fail(status < 500 ? ErrorCode::InvalidInput : ErrorCode::BadGateway, product + u": "_s + fromUtf8(words.substr(0, 500)), id);
}

bool hasHeader(const EgressRequest &request, std::string_view name)
{
    return std::ranges::any_of(request.headers, [name](const auto &header) { return lowered(header.first) == lowered(name); });
}

Result<std::shared_ptr<const AwsCredentials>> awsCredentialsOf(const DataSourceSettings &source, const AwsSettingNames &names,
                                                               std::string_view service, std::string_view region)
{
    const JsonDocument document = jsonOrEmpty(source.jsonData);
    const auto text = [&document](const char *name) { return std::string(trimmed(document.root()[name].string())); };
    if (const UserText problem = awsProblemOf(document.root(), names, region); !problem.isEmpty())
        return fail(ErrorCode::InvalidInput, problem);
    const bool usesKeys = text(names.authType).empty() || text(names.authType) == "keys";
    // Keys from a Kubernetes secret often end with a line break.
    const auto key = [&](const std::string &name) { return usesKeys ? Secret(secretOf(source, name).reveal().trimmed()) : Secret(); };
    for (const std::string name : {names.accessKey, names.secretKey}) {
        if (usesKeys && key(name).isEmpty())
            return fail(ErrorCode::InvalidInput,
                        userText("aws.keyMissing", u"AWS needs secureJsonData.%1, or jsonData.%2 \"default\" for the node's own identity"_s,
                                 name, std::string_view(names.authType)));
    }
    return std::make_shared<const AwsCredentials>(
        AwsCredentials{region.empty() ? text(names.region) : std::string(region), std::string(service), key(names.accessKey),
                       key(names.secretKey), key(names.sessionToken), text(names.role), text(names.externalId), source.orgId.value});
}

} // namespace mdash
