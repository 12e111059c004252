#include "features/signin/headers/jwtmethod.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/signin/oauth/oauthroutes.h"
#include "features/signin/settings/jwtkeys.h"
#include "platform/http/takeuntil.h"
#include "platform/http/uri.h"

#include <QJsonDocument>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

/// The browser UI repeats the token of its URL in this header.
constexpr std::string_view urlTokenHeader = "x-auth-token-from-url";
/// A token with an unknown key causes a reload at most this often.
constexpr Millis minKeyReloadInterval = 2s;

/// Compares without regard to the order of fields and the notation of numbers.
QJsonDocument comparableClaim(const JsonValue &claim)
{
    return QJsonDocument::fromJson(QByteArray::fromStdString('[' + claim.json() + ']'));
}

} // namespace

JwtMethod::JwtMethod(const MethodSettings &settings, ProviderConnections &connections) : m_settings(settings), m_connections(connections) {}

void JwtMethod::stop()
{
    m_connections.cancel();
    m_pool.stop();
}

std::optional<Jwt> JwtMethod::tokenOf(const Request &request) const
{
    if (!m_isEnabled)
        return std::nullopt;
    std::string text(request.header(m_header));
    if (text.empty() && m_acceptsUrl)
        text = request.query("auth_token").value_or(fromUtf8(request.header(urlTokenHeader))).toStdString();
    constexpr std::string_view scheme = "Bearer ";
    return Jwt::parse(std::string_view(text).substr(text.starts_with(scheme) ? scheme.size() : 0));
}

void JwtMethod::strip(Request &request) const
{
    if (!m_isEnabled)
        return;
    std::erase_if(request.headers, [this](const auto &header) {
        return header.first == m_header || header.first == urlTokenHeader ||
               (header.first == "referer" && header.second.find("auth_token=") != std::string::npos);
    });
    if (!m_acceptsUrl || !request.query("auth_token"))
        return;
    std::string kept;
    for (std::string_view rest = request.rawQuery; !rest.empty();) {
        const std::string_view field = takeUntil(rest, '&');
        if (decodeQueryComponent(field.substr(0, field.find('='))) != "auth_token")
            kept.append(kept.empty() ? "" : "&").append(field);
    }
    request.rawQuery = kept;
}

Result<KeySet> JwtMethod::loadKeys()
{
    const QString url = m_settings.text("jwk_set_url");
    if (url.isEmpty()) {
        return configuredJwtKeys(m_settings).map_error([](const Error &error) {
            return Error{.code = ErrorCode::Unavailable,
                         .detail = userText("signIn.unreadableKeys", u"The keys of [auth.jwt] cannot be read"_s),
                         .reason = error.detail};
        });
    }
    const JsonDocument keys = TRY(ProviderClient(m_connections, m_settings).fetchKeys(url, minKeyReloadInterval));
    return KeySet::fromJwks(keys.root().json());
}

Result<std::optional<QFuture<Result<void>>>> JwtMethod::verify(const Jwt &token)
{
    TRY(token.checkIsSigned());
    std::unique_lock lock(m_mutex);
    const KeySet keys = m_keysExpiry.hasExpired() ? KeySet() : m_keys;
    const bool mayReload = m_nextReload.hasExpired();
    lock.unlock();
    if (const auto verified = keys.verify(token); verified || !mayReload) {
        TRY(verified);
        return std::nullopt;
    }
    return runOrRefuse(m_pool, [this]() -> Result<void> {
        KeySet loaded = TRY(loadKeys());
        const std::lock_guard guard(m_mutex);
        m_keys = std::move(loaded);
        m_nextReload = QDeadlineTimer(minKeyReloadInterval);
        m_keysExpiry = QDeadlineTimer(std::max(m_settings.duration("cache_ttl"), 2 * minKeyReloadInterval));
        return {};
    });
}

QFuture<Result<void>> JwtMethod::verifyWithCurrentKeys(const Jwt &token)
{
    return runOrRefuse(m_pool, [this, token] { return loadKeys().and_then([&](const KeySet &keys) { return keys.verify(token); }); });
}

/// As in Grafana, one of the expected audiences is enough, and any other claim must be equal.
Result<void> JwtMethod::checkExpectedClaims(const Jwt &token) const
{
    if (const QStringList audiences = claimStrings(token.claims()["aud"]); !audiences.isEmpty() && !m_settings.expectsAudience())
        return refuseSignIn(userText("signIn.unexpectedAudience",
                                     u"The token is meant for %1, but [auth.jwt] expect_claims names no audience (aud)."_s,
                                     audiences.join(u", "_s).left(200)));
    const QString text = m_settings.text("expect_claims");
    const JsonDocument expected = TRY(JsonDocument::parse(text.isEmpty() ? "{}" : text.toStdString()));
    for (const JsonMember &claim : expected.root().members()) {
        const JsonValue found = token.claims()[claim.key];
        const bool matches = claim.key == "aud"
                                 ? std::ranges::any_of(claimStrings(claim.value),
                                                       [&](const QString &audience) { return claimStrings(found).contains(audience); })
                                 : found.exists() && comparableClaim(found) == comparableClaim(claim.value);
        if (!matches)
            return wrongClaim(claim.key, found, fromUtf8(claim.value.json()));
    }
    return {};
}

Result<void> JwtMethod::read(const Jwt &token, TimePoint now, ClaimedUser &user) const
{
    ClaimReader reader(m_settings, user);
    const JsonValue claims = reader.add(u"JWT"_s, token.claimsDocument());
    const auto field = [&](const char *claimKey, const char *pathKey) -> Result<QString> {
        const std::string name = m_settings.text(claimKey).toStdString();
        return name.empty() ? reader.text(pathKey, reader.sources().front()) : claims[name].text();
    };
    user.subject = claims["sub"].text();
    user.login = TRY(field("username_claim", "username_attribute_path"));
    user.email = TRY(field("email_claim", "email_attribute_path"));
    user.name = claims["name"].text();
    user.lookup = ExternalUser::Lookup::EmailOrLogin;
    user.allowsSignUp = m_settings.boolean("auto_sign_up");
    TRY(token.checkTimes(now));
    TRY(checkExpectedClaims(token));
    if (user.login.isEmpty() && user.email.isEmpty())
        return refuseSignIn(userText("signIn.noLoginClaim", u"The token has no login or e-mail address in the configured claims."_s));
    TRY(reader.readGroups());
    return reader.readRole();
}

} // namespace mdash
