#include "features/alerting/integrations/serviceclient.h"

#include "api/bodyreader.h"
#include "base/asciitext.h"
#include "base/urlcredentials.h"
#include "base/utf8.h"
#include "features/alerting/integrations/httpconfig.h"
#include "features/datasources/queries/datasourcehttp.h"
#include "platform/crypto/digest.h"
#include "platform/work/continuation.h"

#include <QUrlQuery>

#include <mutex>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

constexpr std::chrono::seconds maxTokenLifetime{3'600}, tokenMargin{10};

struct AccessToken
{
    Secret value;
    std::chrono::steady_clock::time_point usableUntil;
};

/// Servers accept the client credentials either by basic authentication or in the form.
EgressRequest tokenRequestOf(const IntegrationSettings &settings, bool hasCredentialsInForm)
{
    const std::string prefix = "http_config.oauth2.", id = settings.text(prefix + "client_id"),
                      secret = settings.text(prefix + "client_secret");
    const SettingPairs parameters = settings.pairs(prefix + "endpoint_params");
    FormText form;
    if (std::ranges::count(parameters, "grant_type", &SettingPairs::value_type::first) == 0)
        form.add("grant_type", "client_credentials");
    if (const QString scopes = fromUtf8(settings.text(prefix + "scopes")).replace(", "_L1, " "_L1).simplified(); !scopes.isEmpty())
        form.add("scope", scopes.toStdString());
    for (const auto &[name, value] : parameters)
        form.add(name, value);
    if (hasCredentialsInForm)
        form.add("client_id", id).add("client_secret", secret);
    EgressRequest request{.method = "POST",
                          .url = settings.text(prefix + "token_url"),
                          .headers = {{"Content-Type", "application/x-www-form-urlencoded"}, {"Accept", "application/json"}},
                          .body = form.text(),
                          .server = userText("integrations.theOauthServer", u"The OAuth2 server"_s),
                          .timeout = std::chrono::seconds(15),
                          .maxBody = 1u << 20,
                          .redirects = EgressRequest::Redirects::SameOrigin};
    if (!hasCredentialsInForm) {
        request.basicUser = percentEncode(id);
        request.basicPassword = Secret(QByteArray::fromStdString(percentEncode(secret)));
    }
    setTlsConfig(request, settings, prefix + "tls_config.");
    setProxyConfig(request, settings, "http_config.");
    setProxyConfig(request, settings, prefix + "proxy_config.");
    return request;
}

/// Reads a JSON object, or the form encoding that some servers send.
QString tokenResponseField(const EgressResponse &response, const char *name)
{
    if (const auto document = JsonDocument::parse(response.body))
        return asText(document->root()[name]).value_or(QString());
    return QUrlQuery(fromUtf8(response.body)).queryItemValue(QLatin1StringView(name), QUrl::FullyDecoded).trimmed();
}

Result<AccessToken> accessTokenIn(const Result<EgressResponse> &response)
{
    if (!response)
        return tl::unexpected(
            Error{ErrorCode::BadGateway, response.error().detail, response.error().messageId, {}, response.error().reason});
    const QString token = tokenResponseField(*response, "access_token");
    if (response->status / 100 != 2 || token.isEmpty()) {
        // Shows only an error code in the standard format, because other text may contain the secret.
        const std::string code = tokenResponseField(*response, "error").toStdString();
        const bool isCode = std::ranges::all_of(code, isWord) && (code.starts_with("invalid_") || code.starts_with("un"));
        return fail(ErrorCode::BadGateway,
                    isCode ? userText("integrations.oauthNoTokenWithBody",
                                      u"The OAuth2 server returned status %1 without an access token: %2"_s, response->status,
                                      fromUtf8(code).left(30))
                           : userText("integrations.oauthNoToken", u"The OAuth2 server returned status %1 without an access token"_s,
                                      response->status));
    }
    const std::chrono::seconds lifetime(tokenResponseField(*response, "expires_in").toLongLong());
    return AccessToken{Secret(token.toUtf8()), std::chrono::steady_clock::now() +
                                                   (lifetime.count() > 0 ? std::min(lifetime, maxTokenLifetime) : maxTokenLifetime) -
                                                   tokenMargin};
}

} // namespace

class ServiceClient::Tokens
{
public:
    [[nodiscard]] std::optional<Secret> find(const QByteArray &key)
    {
        const std::lock_guard lock(m_mutex);
        std::erase_if(m_tokens, [now = std::chrono::steady_clock::now()](const auto &each) { return each.second.usableUntil <= now; });
        const auto found = m_tokens.find(key);
        return found == m_tokens.end() ? std::nullopt : std::optional(found->second.value);
    }
    void put(const QByteArray &key, const AccessToken &token)
    {
        const std::lock_guard lock(m_mutex);
        m_tokens.insert_or_assign(key, token);
    }

private:
    std::mutex m_mutex;
    std::map<QByteArray, AccessToken> m_tokens; // by a hash of the whole token request
};

/// One request that needs a token.
struct ServiceClient::Exchange : std::enable_shared_from_this<Exchange>
{
    Exchange(const ServiceClient &owner, EgressRequest wanted, const IntegrationSettings &given, Done onDone)
        : egress(owner.m_egress), tokens(owner.m_tokens), request(std::move(wanted)), settings(given), done(std::move(onDone))
    {
        const EgressRequest whole = tokenRequestOf(settings, true);
        key = sha256(whole.url + '\n' + whole.body + '\n' + whole.tlsClientKey.reveal().toStdString());
    }

    void fetchToken(bool hasCredentialsInForm)
    {
        EgressRequest tokenRequest = tokenRequestOf(settings, hasCredentialsInForm);
        tokenRequest.isUnwanted = request.isUnwanted;
        whenFinished(egress.send(std::move(tokenRequest)),
                     [self = shared_from_this(), hasCredentialsInForm](const Result<EgressResponse> &response) {
                         const auto token = accessTokenIn(response);
                         if (!token && response && response->status / 100 == 4 && !hasCredentialsInForm)
                             return self->fetchToken(true);
                         if (!token)
                             return self->done(tl::unexpected(token.error()));
                         self->tokens->put(self->key, *token);
                         self->sendWith(token->value, true);
                     });
    }

    void sendWith(const Secret &token, bool isFresh)
    {
        EgressRequest authorized = request;
        authorized.basicUser.clear();
        std::erase_if(authorized.headers, [](const auto &header) { return lowered(header.first) == "authorization"; });
        authorized.headers.emplace_back("Authorization", "Bearer " + token.reveal().toStdString());
        whenFinished(egress.send(std::move(authorized)),
                     [self = shared_from_this(), token, isFresh](const Result<EgressResponse> &response) {
                         if (response && response->status == 401 && !isFresh) // the token was revoked
                             return self->fetchToken(false);
                         self->done(response.map([&](EgressResponse shown) {
                             shown.body = QByteArray::fromStdString(shown.body)
                                              .replace(token.reveal(), QByteArrayView(redacted.data(), std::ssize(redacted)))
                                              .toStdString();
                             return shown;
                         }));
                     });
    }

    Egress &egress;
    const std::shared_ptr<Tokens> tokens;
    const EgressRequest request;
    const IntegrationSettings settings;
    const Done done;
    QByteArray key;
};

ServiceClient::ServiceClient(Egress &egress) : m_egress(egress), m_tokens(std::make_shared<Tokens>()) {}

void ServiceClient::send(EgressRequest request, const IntegrationSettings &settings, Done done) const
{
    if (settings.type().type != "webhook" || !settings.isSet("http_config.oauth2.token_url"))
        return whenFinished(m_egress.send(std::move(request)), std::move(done));
    const auto exchange = std::make_shared<Exchange>(*this, std::move(request), settings, std::move(done));
    if (const auto token = m_tokens->find(exchange->key))
        exchange->sendWith(*token, false);
    else
        exchange->fetchToken(false);
}

} // namespace mdash
