#include "features/signin/oauth/tokenendpoint.h"

#include "base/percentencoding.h"
#include "base/try.h"
#include "base/utf8.h"

#include <QRegularExpression>
#include <QUrlQuery>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Some providers respond with a form instead of JSON.
QMap<QString, QString> tokenResponseFields(const std::string &body)
{
    QMap<QString, QString> fields;
    if (const auto document = JsonDocument::parse(body)) {
        for (const JsonMember &field : document->root().members())
            fields.insert(fromUtf8(field.key), claimId(field.value));
        return fields;
    }
    for (const auto &[name, value] : QUrlQuery(fromUtf8(body)).queryItems(QUrl::FullyDecoded))
        fields.insert(name, value);
    return fields;
}

/// Uses only durations, so the provider's clock does not matter.
std::optional<Millis> tokenLifetime(double expiresIn, const Secret &idToken)
{
    const auto token = Jwt::parse(idToken.reveal().toStdString());
    const double ofIdToken =
        token && token->claims()["iat"].isNumber() ? token->claims()["exp"].number() - token->claims()["iat"].number() : 0;
    const double seconds = expiresIn > 0 && ofIdToken > 0 ? std::min(expiresIn, ofIdToken) : std::max(expiresIn, ofIdToken);
    return seconds > 0 ? std::optional(Millis(static_cast<qint64>(std::clamp(seconds, 1.0, 1e9) * 1'000))) : std::nullopt;
}

Result<EgressRequest> tokenRequest(const MethodSettings &settings, const QString &url, FormFields form, bool usesBasicAuth)
{
    EgressRequest request{.method = "POST", .url = url.toStdString(), .headers = {{"Content-Type", "application/x-www-form-urlencoded"}}};
    const QString authentication = settings.text("client_authentication");
    if (usesBasicAuth) { // RFC 6749, section 2.3.1
        request.basicUser = percentEncode(settings.text("client_id").toStdString());
        request.basicPassword = Secret(settings.secret("client_secret").reveal().toPercentEncoding());
    } else {
        form.emplace_back("client_id", settings.text("client_id"));
        if (authentication == "workload_identity"_L1) {
            const Secret assertion = TRY(readProviderFile(settings, "workload_identity_token_file"));
            form.emplace_back("client_assertion_type", u"urn:ietf:params:oauth:client-assertion-type:jwt-bearer"_s);
            form.emplace_back("client_assertion", QString::fromUtf8(assertion.reveal()));
        } else {
            form.emplace_back("client_secret", QString::fromUtf8(settings.secret("client_secret").reveal()));
        }
    }
    request.body = encodeFormFields(form);
    return request;
}

/// Whether an error is about the code or refresh token. Other errors, such as an expired client secret, affect all users alike.
bool rejectsGrant(int status, const QString &error, const QString &description)
{
    static const QStringList aboutGrant{u"invalid_grant"_s,  u"bad_refresh_token"_s, u"bad_verification_code"_s, u"invalid_refresh_token"_s,
                                        u"invalid_token"_s,  u"expired_token"_s,     u"token_inactive"_s,        u"interaction_required"_s,
                                        u"login_required"_s, u"consent_required"_s};
    // Dex reports a revoked or expired token as invalid_request. Status 401 is for a client that failed to authenticate (RFC 6749, 5.2).
    static const QStringList aboutEither{u"invalid_request"_s, u"access_denied"_s};
    static const QRegularExpression namesClient(u"client.?(secret|credential|assertion|authentication)|client_id|invalid.client"_s,
                                                QRegularExpression::CaseInsensitiveOption);
    return aboutGrant.contains(error) || (aboutEither.contains(error) && status != 401 && !description.contains(namesClient));
}

QStringList claimNamesOf(const OAuthTokens &tokens)
{
    QStringList names;
    if (const auto token = Jwt::parse((tokens.claims.isEmpty() ? tokens.id : tokens.claims).reveal().toStdString())) {
        for (const JsonMember &claim : token->claims().members())
            names.append(fromUtf8(claim.key));
    }
    return names;
}

Result<OAuthTokens> requestTokens(ProviderClient &client, const FormFields &form, bool usesBasicAuth)
{
    const ProviderEndpoints endpoints = TRY(client.endpoints());
    EgressRequest request = TRY(tokenRequest(client.settings(), endpoints.token, form, usesBasicAuth));
    const EgressResponse response = TRY(client.send(std::move(request)));
    const auto fields = tokenResponseFields(response.body);
    // GitHub reports errors with status 200 and names of its own. The description is not shown, because it may quote the request.
    if (const QString error = fields[u"error"_s]; !error.isEmpty() && response.status < 500 && response.status != 429) {
        const bool isInvalid = rejectsGrant(response.status, error, fields[u"error_description"_s]);
        return fail(isInvalid ? ErrorCode::Unauthenticated : ErrorCode::Unprocessable,
                    userText("signIn.tokenRefused", u"The identity provider refused to issue a token: %1"_s, error.left(60)));
    }
    const auto field = [&](const QString &name) { return Secret(fields[name].toUtf8()); };
    OAuthTokens tokens{field(u"access_token"_s), field(u"refresh_token"_s), field(u"id_token"_s), usesBasicAuth};
    if (response.status / 100 != 2 || tokens.access.isEmpty())
        return client.badResponse(endpoints.token, response.status);
    if (const QString name = client.settings().text("id_token_attribute_name"); !name.isEmpty() && name != "id_token"_L1)
        tokens.claims = field(name);
    tokens.signInClaims = claimNamesOf(tokens);
    tokens.lifetime = tokenLifetime(fields[u"expires_in"_s].toDouble(), tokens.id);
    return tokens;
}

/// Whether the client authenticates with a header; empty if that has to be detected.
std::optional<bool> configuredBasicAuth(const MethodSettings &settings)
{
    const QString style = settings.text("auth_style").toLower();
    if (style == "inheader"_L1)
        return true;
    if (style == "inparams"_L1 || settings.secret("client_secret").isEmpty() || !settings.text("client_authentication").isEmpty())
        return false;
    return std::nullopt;
}

} // namespace

Result<OAuthTokens> exchangeCode(ProviderClient &client, const QString &code, const QString &verifier, const QString &redirectUri)
{
    const FormFields form{
        {"grant_type", u"authorization_code"_s}, {"code", code}, {"code_verifier", verifier}, {"redirect_uri", redirectUri}};
    const auto configured = configuredBasicAuth(client.settings());
    const auto first = requestTokens(client, form, configured.value_or(true));
    if (first || configured || first.error().code == ErrorCode::Timeout)
        return first;
    const auto second = requestTokens(client, form, false);
    return second ? second : first;
}

Result<OAuthTokens> refreshTokens(ProviderClient &client, const OAuthTokens &current)
{
    if (current.refresh.isEmpty())
        return fail(ErrorCode::Unauthenticated, u"the access token has expired, and the provider issued no refresh token"_s);
    const FormFields form{{"grant_type", u"refresh_token"_s}, {"refresh_token", QString::fromUtf8(current.refresh.reveal())}};
    OAuthTokens tokens = TRY(requestTokens(client, form, configuredBasicAuth(client.settings()).value_or(current.usedBasicAuth)));
    tokens.refresh = tokens.refresh.isEmpty() ? current.refresh : tokens.refresh;
    tokens.lifetime = tokens.lifetime.value_or(std::chrono::hours(1)); // keep checking that the provider still accepts the user
    tokens.signInClaims = current.signInClaims.isEmpty() ? claimNamesOf(current) : current.signInClaims;
    return tokens;
}

} // namespace mdash
