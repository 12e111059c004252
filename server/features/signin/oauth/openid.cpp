#include "features/signin/oauth/openid.h"

#include "base/epochtime.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/signin/accounts/accountsync.h"
#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

Result<Jwt> parseProviderToken(const QByteArray &text, TimePoint now)
{
    const auto token = Jwt::parse(text.toStdString());
    if (!token)
        return refuseSignIn(userText("signIn.malformedToken", u"The token is not a valid signed JWT."_s));
    TRY(token->checkIsSigned());
    TRY(token->checkTimes(now));
    return *token;
}

Result<void> checkTokenParties(const Jwt &token, const ProviderEndpoints &endpoints, const QString &clientId)
{
    if (!endpoints.issuer.isEmpty())
        TRY(token.checkClaim("iss", endpoints.issuerFor(token)));
    if (token.claims()["aud"].size() > 1 && token.claims()["azp"].exists())
        TRY(token.checkClaim("azp", clientId));
    return token.checkClaim("aud", clientId);
}

} // namespace

QStringList oauthScopes(const MethodSettings &settings)
{
    if (settings.boolean("empty_scopes"))
        return {};
    QStringList scopes = settings.list("scopes");
    if (!settings.text("issuer_url").isEmpty() && scopes == QStringList{u"user:email"_s}) // the default is GitHub's scope
        scopes = {u"openid"_s, u"email"_s, u"profile"_s};
    if ((settings.kind == MethodKind::AzureAd || settings.kind == MethodKind::Okta) && settings.boolean("use_refresh_token"))
        scopes.append(u"offline_access"_s);
    scopes.removeDuplicates();
    return scopes;
}

Result<QString> authorizationUrl(ProviderClient &client, const AuthorizationRequest &request)
{
    const MethodSettings &settings = client.settings();
    const ProviderEndpoints endpoints = TRY(client.endpoints());
    const QStringList scopes = oauthScopes(settings);
    // Google issues a refresh token only after its consent page.
    const bool needsConsent = settings.kind == MethodKind::Google && settings.boolean("use_refresh_token");
    return withQueryFields(endpoints.authorization, {{"response_type", u"code"_s},
                                                     {"client_id", settings.text("client_id")},
                                                     {"redirect_uri", request.redirectUri},
                                                     {"scope", scopes.join(u' ')},
                                                     {"state", request.state},
                                                     {"nonce", scopes.contains("openid"_L1) ? request.nonce : QString()},
                                                     {"code_challenge", fromUtf8(base64Url(sha256(request.verifier.toUtf8())))},
                                                     {"code_challenge_method", u"S256"_s},
                                                     {"prompt", needsConsent ? u"consent"_s : settings.text("login_prompt")},
                                                     {"access_type", needsConsent ? u"offline"_s : QString()},
                                                     {"hd", settings.text("hosted_domain")},
                                                     {"domain_hint", settings.text("domain_hint")}});
}

Result<std::optional<Jwt>> validateIdToken(ProviderClient &client, const OAuthTokens &tokens, const std::optional<QString> &nonce,
                                           TimePoint now)
{
    const MethodSettings &settings = client.settings();
    const ProviderEndpoints endpoints = TRY(client.endpoints());
    const bool isOpenId = oauthScopes(settings).contains("openid"_L1), mustVerify = settings.boolean("validate_id_token");
    const auto read = [&](const Secret &text) -> Result<Jwt> {
        const Jwt token = TRY(parseProviderToken(text.reveal(), now));
        if (mustVerify || !endpoints.keys.isEmpty())
            TRY(client.verify(token, endpoints.keys, 0ms));
        return token;
    };
    std::optional<Jwt> token;
    if (!tokens.id.isEmpty()) {
        token = TRY(read(tokens.id));
        TRY(checkTokenParties(*token, endpoints, settings.text("client_id")));
        if (!token->claims()["exp"].isNumber())
            return refuseSignIn(userText("signIn.timeClaim", u"The token's claim %1 is not a number of seconds."_s, "exp"));
        if (isOpenId && nonce && token->claims()["nonce"].text() != *nonce)
            return refuseSignIn(userText("signIn.wrongNonce", u"The ID token's nonce does not belong to this sign-in. Try again."_s));
    }
    if (!tokens.claims.isEmpty()) // usually an access token, which has another audience and no nonce
        token = TRY(read(tokens.claims));
    const bool isRequired = mustVerify || (isOpenId && !endpoints.issuer.isEmpty()) || settings.kind == MethodKind::AzureAd ||
                            settings.kind == MethodKind::Okta;
    if (!token && isRequired && nonce)
        return refuseSignIn(userText("signIn.noIdToken", u"The identity provider sent no ID token. The scopes must include openid."_s));
    return token;
}

Result<Jwt> validateLogoutToken(ProviderClient &client, const QString &text, TimePoint now)
{
    const Jwt token = TRY(parseProviderToken(text.toUtf8(), now));
    const ProviderEndpoints endpoints = TRY(client.endpoints());
    TRY(client.verify(token, endpoints.keys, 2s));
    TRY(checkTokenParties(token, endpoints, client.settings().text("client_id")));
    const JsonValue claims = token.claims();
    const bool isRecent = claims["iat"].number() * 1'000 > static_cast<double>(epochMillisOf(now - logoutTokenLifetime));
    if (!claims["events"]["http://schemas.openid.net/event/backchannel-logout"].isObject() || claims["nonce"].exists() || !isRecent ||
        (claimId(claims["sub"]).isEmpty() && claims["sid"].text().isEmpty()))
        return refuseSignIn(u"logout_token: expected a recent iat, the logout event, sub or sid, and no nonce"_s);
    return token;
}

} // namespace mdash
