#include "platform/net/accesstokens.h"

#include "base/asciitext.h"
#include "base/json.h"
#include "base/percentencoding.h"
#include "base/utf8.h"

#include <QUrlQuery>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

constexpr std::chrono::seconds maxTokenLifetime{3'600}, tokenMargin{10};

/// Reads a JSON object, or the form encoding that some servers send.
QString tokenResponseField(const EgressResponse &response, const char *name)
{
    if (const auto document = JsonDocument::parse(response.body)) {
        const JsonValue field = document->root()[name];
        return field.isNumber() ? QString::number(field.integer()) : field.text();
    }
    return QUrlQuery(fromUtf8(response.body)).queryItemValue(QLatin1StringView(name), QUrl::FullyDecoded).trimmed();
}

} // namespace

EgressRequest accessTokenRequest(const TokenClient &client, bool hasCredentialsInForm)
{
    EgressRequest request{.method = "POST",
                          .url = client.tokenUrl,
                          .headers = {{"Content-Type", "application/x-www-form-urlencoded"}, {"Accept", "application/json"}},
                          .server = userText("integrations.theOauthServer", u"The OAuth2 server"_s),
                          .maxBody = 1u << 20,
                          .redirects = EgressRequest::Redirects::SameOrigin};
    const auto add = [&form = request.body](std::string_view name, std::string_view value) {
        form += (form.empty() ? "" : "&") + percentEncode(name) + '=' + percentEncode(value);
    };
    if (std::ranges::none_of(client.parameters, [](const auto &each) { return each.first == "grant_type"; }))
        add("grant_type", "client_credentials");
    if (!client.scopes.empty())
        add("scope", client.scopes);
    for (const auto &[name, value] : client.parameters)
        add(name, value);
    if (hasCredentialsInForm) {
        add("client_id", client.id);
        add("client_secret", client.secret.reveal().toStdString());
    } else {
        request.basicUser = percentEncode(client.id);
        request.basicPassword = Secret(client.secret.reveal().toPercentEncoding());
    }
    return request;
}

bool mayNeedCredentialsInForm(const Result<EgressResponse> &response)
{
    return response && response->status / 100 == 4;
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

std::optional<Secret> AccessTokenCache::find(const QByteArray &key)
{
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_tokens, [now = std::chrono::steady_clock::now()](const auto &each) { return each.second.usableUntil <= now; });
    const auto found = m_tokens.find(key);
    return found == m_tokens.end() ? std::nullopt : std::optional(found->second.value);
}

void AccessTokenCache::put(const QByteArray &key, const AccessToken &token)
{
    const std::lock_guard lock(m_mutex);
    m_tokens.insert_or_assign(key, token);
}

} // namespace mdash
