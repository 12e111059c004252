#pragma once

#include "features/signin/oauth/oauthtokens.h"
#include "features/signin/oauth/providerclient.h"

namespace mdash {

/// The values that tie a callback to the request that started it.
struct AuthorizationRequest
{
    QString state, verifier, nonce, redirectUri;
};

[[nodiscard]] QStringList oauthScopes(const MethodSettings &settings);
/// Where the browser signs in.
[[nodiscard]] Result<QString> authorizationUrl(ProviderClient &client, const AuthorizationRequest &request);

/// Validates the ID token, and returns the token to read claims from. Empty if the provider sent none and none is required.
/// The signature is checked if the provider's keys are known. Otherwise the token endpoint is trusted (OpenID Connect Core 3.1.3.7).
/// A refresh has no @p nonce, and need not return an ID token (12.2).
[[nodiscard]] Result<std::optional<Jwt>> validateIdToken(ProviderClient &client, const OAuthTokens &tokens,
                                                         const std::optional<QString> &nonce, TimePoint now);

/// A logout token is accepted for this long after it was issued.
inline constexpr std::chrono::minutes logoutTokenLifetime{10};
/// Implements section 2.6 of OpenID Connect Back-Channel Logout.
[[nodiscard]] Result<Jwt> validateLogoutToken(ProviderClient &client, const QString &text, TimePoint now);

} // namespace mdash
