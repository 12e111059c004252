#include "features/signin/oauth/providerclient.h"

#include "base/percentencoding.h"
#include "base/textfile.h"
#include "base/try.h"
#include "base/utf8.h"
#include "model/failurereason.h"
#include "platform/work/executor.h"

#include <QRegularExpression>
#include <QUrl>
#include <QUrlQuery>
#include <QUuid>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

constexpr std::size_t maxProviderBytes = 16u << 20;
constexpr auto tenantPlaceholder = "{tenantid}"_L1;

QString shownProviderUrl(const QString &url)
{
    return QUrl(url).toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery);
}

EgressRequest providerApiRequest(const QString &url, const Secret &bearer)
{
    EgressRequest request{.url = url.toStdString(), .redirects = EgressRequest::Redirects::SameOrigin};
    if (!bearer.isEmpty())
        request.headers.emplace_back("Authorization", "Bearer " + bearer.reveal().toStdString());
    return request;
}

/// Takes only the path and query from a link, so that the access token never goes to another host.
QString nextPageUrl(const QString &first, const EgressResponse &response)
{
    static const QRegularExpression next(uR"(<([^>]+)>;\s*rel="?next)"_s);
    for (const auto &[name, value] : response.headers) {
        if (name == "x-next-page" && !value.empty())
            return withQueryFields(first, {{"page", fromUtf8(value)}});
        if (const auto link = next.match(name == "link" ? fromUtf8(value) : QString()); link.hasMatch()) {
            QUrl url = QUrl(first).resolved(QUrl(link.captured(1)));
            url.setScheme(QUrl(first).scheme());
            url.setAuthority(QUrl(first).authority());
            return url.toString(QUrl::FullyEncoded);
        }
    }
    return {};
}

QString withoutTrailingSlash(const QString &url)
{
    return url.endsWith(u'/') ? url.chopped(1) : url;
}

/// Entra ID's documents have a placeholder or the tenant's id where the URL has `organizations`, `common` or a domain.
bool isConfiguredIssuer(const QString &discovered, const QString &configured, MethodKind kind)
{
    return std::ranges::equal(discovered.split(u'/'), configured.split(u'/'), [kind](const QString &found, const QString &expected) {
        return found == expected || found == tenantPlaceholder ||
               (kind == MethodKind::AzureAd && !QUuid::fromString(found).isNull() && QUuid::fromString(expected).isNull());
    });
}

} // namespace

QString ProviderEndpoints::issuerFor(const Jwt &token) const
{
    return QString(issuer).replace(tenantPlaceholder, token.claims()["tid"].text());
}

Result<Secret> readProviderFile(const MethodSettings &settings, const char *key)
{
    if (settings.text(key).isEmpty())
        return Secret();
    const auto text = readTextFile(settings.text(key), 4);
    if (!text)
        return tl::unexpected(Error{.code = ErrorCode::BadGateway,
                                    .detail = userText("signIn.unreadableFile", u"The file in the setting %1 cannot be read"_s, key),
                                    .reason = text.error().detail});
    return Secret(QByteArray::fromStdString(*text).trimmed());
}

std::string encodeFormFields(const FormFields &fields)
{
    std::string text;
    for (const auto &[name, value] : fields) {
        if (!value.isEmpty())
            text += (text.empty() ? "" : "&") + name + '=' + percentEncode(value.toStdString());
    }
    return text;
}

QString withQueryFields(const QString &url, const FormFields &fields)
{
    return url + (url.contains(u'?') ? u'&' : u'?') + fromUtf8(encodeFormFields(fields));
}

Millis providerTimeout(const MethodSettings &settings)
{
    const std::chrono::seconds configured(settings.integer("token_exchange_timeout"));
    return configured > 0s ? configured : 15s;
}

Result<EgressResponse> ProviderConnections::send(EgressRequest request)
{
    request.isUnwanted = m_isCancelled;
    std::unique_lock lock(m_mutex);
    if (!m_egress)
        m_egress.emplace(EgressOptions());
    auto response = m_egress->send(std::move(request));
    lock.unlock();
    response.waitForFinished();
    if (response.resultCount() == 0)
        return fail(ErrorCode::Unavailable, u"the node is shutting down"_s);
    return takeResultOf(response);
}

std::optional<Result<JsonDocument>> ProviderConnections::cached(const QString &url, Millis maxAge)
{
    const std::lock_guard lock(m_mutex);
    const Entry &entry = m_documents[url];
    const auto now = std::chrono::steady_clock::now();
    if (entry.document && now - entry.fetchedAt < maxAge)
        return Result<JsonDocument>(*entry.document);
    if (entry.failure && now - entry.failedAt < 2s)
        return Result<JsonDocument>(tl::unexpected(*entry.failure));
    return std::nullopt;
}

Result<JsonDocument> ProviderConnections::document(const QString &url, Millis maxAge, const std::function<Result<JsonDocument>()> &fetch)
{
    if (const auto known = cached(url, maxAge))
        return *known;
    std::unique_lock lock(m_mutex);
    Entry &entry = m_documents[url];
    lock.unlock();
    const std::lock_guard fetching(entry.fetching);
    if (const auto known = cached(url, maxAge))
        return *known;
    const auto result = fetch();
    lock.lock();
    if (result)
        entry.document = *result;
    entry.failure = result ? std::nullopt : std::optional(result.error());
    (result ? entry.fetchedAt : entry.failedAt) = std::chrono::steady_clock::now();
    return result;
}

Result<EgressResponse> ProviderClient::send(EgressRequest request)
{
    if (m_deadline.hasExpired())
        return fail(ErrorCode::Timeout, userText("signIn.providerTimeout", u"The identity provider did not respond in time."_s));
    request.server = userText("signIn.theProvider", u"The identity provider"_s);
    request.timeout = std::clamp(Millis(m_deadline.remainingTime()), 1ms, providerTimeout(m_settings));
    request.maxBody = maxProviderBytes;
    request.headers.emplace_back("Accept", "application/json");
    request.tlsSkipVerify = m_settings.boolean("tls_skip_verify_insecure");
    request.tlsCaCert = TRY(readProviderFile(m_settings, "tls_client_ca"));
    request.tlsClientCert = TRY(readProviderFile(m_settings, "tls_client_cert"));
    request.tlsClientKey = TRY(readProviderFile(m_settings, "tls_client_key"));
    return m_connections.send(std::move(request));
}

tl::unexpected<Error> ProviderClient::badResponse(const QString &url, int status) const
{
    return tl::unexpected(
        Error{.code = status >= 500 || status == 429 ? ErrorCode::BadGateway : ErrorCode::Unprocessable,
              .detail = userText("signIn.badResponse", u"The identity provider sent an unexpected response (HTTP %1)"_s, status),
              .reason = shownProviderUrl(url)});
}

Result<JsonDocument> ProviderClient::parse(const QString &url, const EgressResponse &response) const
{
    auto document = JsonDocument::parse(response.body);
    if (response.status / 100 != 2 || !document || !(document->root().isObject() || document->root().isArray()))
        return badResponse(url, response.status);
    return document;
}

Result<JsonDocument> ProviderClient::fetch(const QString &url, const Secret &bearer, const std::string &body)
{
    EgressRequest request = providerApiRequest(url, bearer);
    if (!body.empty()) {
        request.method = "POST";
        request.body = body;
        request.headers.emplace_back("Content-Type", "application/json");
    }
    const EgressResponse response = TRY(send(std::move(request)));
    return parse(url, response);
}

Result<JsonDocument> ProviderClient::fetchUserInfo(const QString &url, const Secret &bearer)
{
    const EgressResponse response = TRY(send(providerApiRequest(url, bearer)));
    const auto token = Jwt::parse(QByteArray::fromStdString(response.body).trimmed().toStdString());
    if (!token || response.status / 100 != 2) {
        const JsonDocument info = TRY(parse(url, response));
        if (info.root().size() == 0 || (!info.root()["error"].string().empty() && !info.root()["sub"].exists()))
            return badResponse(url, response.status);
        return info;
    }
    const ProviderEndpoints urls = TRY(endpoints());
    TRY(urls.keys.isEmpty() ? token->checkIsSigned() : verify(*token, urls.keys, 0ms));
    if (!urls.issuer.isEmpty() && token->claims()["iss"].exists())
        TRY(token->checkClaim("iss", urls.issuerFor(*token)));
    if (token->claims()["aud"].exists())
        TRY(token->checkClaim("aud", m_settings.text("client_id")));
    return token->claimsDocument();
}

Result<JsonDocument> ProviderClient::fetchList(const QString &url, const Secret &bearer)
{
    constexpr int maxPages = 200;
    std::string all;
    JsonWriter json(all);
    json.beginArray();
    QString next = url;
    for (int page = 0; !next.isEmpty(); ++page) {
        if (page == maxPages || all.size() > maxProviderBytes)
            return fail(ErrorCode::TooLarge,
                        userText("signIn.listTooLong", u"A list from the identity provider exceeds 200 pages or 16 MiB."_s));
        const EgressResponse response = TRY(send(providerApiRequest(next, bearer)));
        const JsonDocument document = TRY(parse(url, response));
        const JsonValue list = document.root().isArray() ? document.root() : document.root()["values"]; // Bitbucket wraps its lists
        if (!list.isArray())
            return badResponse(url, response.status);
        for (const JsonValue &element : list.elements())
            json.raw(element.json());
        next = nextPageUrl(url, response);
    }
    json.endArray();
    return JsonDocument::parse(all);
}

Result<ProviderEndpoints> ProviderClient::endpoints()
{
    ProviderEndpoints urls{
        {}, m_settings.text("auth_url"), m_settings.text("token_url"), m_settings.text("api_url"), {m_settings.text("jwk_set_url")}};
    if (const QString issuer = withoutTrailingSlash(m_settings.text("issuer_url")); !issuer.isEmpty()) {
        const QString url = issuer + "/.well-known/openid-configuration"_L1;
        const auto discover = [&]() -> Result<JsonDocument> {
            JsonDocument found = TRY(fetch(url));
            if (!found.root()["issuer"].isString()) // a maintenance notice must not stay in the cache
                return badResponse(url, 200);
            return found;
        };
        const JsonDocument document = TRY(m_connections.document(url, 10min, discover));
        urls.issuer = document.root()["issuer"].text();
        for (const auto &[field, name] : {std::pair(&urls.authorization, "authorization_endpoint"),
                                          {&urls.token, "token_endpoint"},
                                          {&urls.api, "userinfo_endpoint"},
                                          {&urls.keys.first(), "jwks_uri"}}) {
            if (const QUrl found(document.root()[name].text()); field->isEmpty() && found.scheme().startsWith("http"_L1))
                *field = found.toString(QUrl::FullyEncoded);
        }
        if (urls.authorization.isEmpty() || urls.token.isEmpty() || urls.keys.first().isEmpty())
            return badResponse(url, 200);
        if (!isConfiguredIssuer(withoutTrailingSlash(urls.issuer), issuer, m_settings.kind))
            return fail(ErrorCode::Unprocessable,
                        userText("signIn.wrongIssuer",
                                 u"The provider's discovery document names the issuer %1, which differs from issuer_url."_s,
                                 urls.issuer.left(200)));
    }
    urls.keys.removeAll(QString());
    if (m_settings.kind == MethodKind::AzureAd && m_settings.text("jwk_set_url").isEmpty()) {
        const QString keys = urls.authorization.section(u'?', 0, 0).replace("/oauth2/v2.0/authorize"_L1, "/discovery/v2.0/keys"_L1);
        urls.keys = {withQueryFields(keys, {{"appid", m_settings.text("client_id")}}), keys};
    }
    return urls;
}

Result<JsonDocument> ProviderClient::fetchKeys(const QString &url, Millis maxAge)
{
    return m_connections.document(url, maxAge, [&]() -> Result<JsonDocument> {
        const Secret bearer = TRY(readProviderFile(m_settings, "jwk_set_bearer_token_file"));
        return fetch(url, bearer);
    });
}

Result<void> ProviderClient::verify(const Jwt &token, const QStringList &keyUrls, Millis refetchAfter)
{
    const auto verifyWith = [&](const KeySet &keys) { return keys.verify(token); };
    if (const Secret secret = m_settings.secret("client_secret");
        !secret.isEmpty() && KeySet::fromSecret(secret.reveal()).and_then(verifyWith))
        return {};
    Result<void> result =
        fail(ErrorCode::Unauthenticated,
             userText("signIn.noKeys", u"The token cannot be verified, because neither issuer_url nor jwk_set_url is set."_s));
    for (const Millis maxAge : {Millis(1h), refetchAfter}) {
        for (const QString &url : keyUrls) {
            result = fetchKeys(url, maxAge)
                         .and_then([](const JsonDocument &keys) { return KeySet::fromJwks(keys.root().json()); })
                         .and_then(verifyWith);
            if (result)
                return result;
        }
    }
    return result;
}

std::vector<SignInEndpoint> probeProvider(const MethodSettings &settings)
{
    ProviderConnections connections; // without cached documents or open connections
    ProviderClient client(connections, settings, QDeadlineTimer(10s));
    std::vector<SignInEndpoint> results;
    const auto add = [&](const QString &url, const auto &result) {
        results.push_back({shownProviderUrl(url), result ? UserText() : withFailureReason(result.error(), true).detail});
    };
    const auto endpoints = client.endpoints();
    if (!settings.text("issuer_url").isEmpty())
        add(settings.text("issuer_url"), endpoints);
    if (!endpoints)
        return results;
    for (const QString &url : {endpoints->token, endpoints->api}) {
        if (url.isEmpty())
            continue;
        const auto response = client.send({.url = url.toStdString()});
        const bool isDown = response && response->status >= 500 && response->status != 501;
        add(url, isDown ? Result<void>(client.badResponse(url, response->status)) : response.map([](const EgressResponse &) {}));
    }
    if (!endpoints->keys.isEmpty())
        add(endpoints->keys.last(), client.fetchKeys(endpoints->keys.last(), {}).and_then([](const JsonDocument &keys) {
            return KeySet::fromJwks(keys.root().json());
        }));
    return results;
}

} // namespace mdash
