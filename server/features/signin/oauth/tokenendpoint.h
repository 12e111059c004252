#pragma once

#include "features/signin/oauth/oauthtokens.h"
#include "features/signin/oauth/providerclient.h"

namespace mdash {

// Both fail with Unauthenticated only if the provider says that the code or refresh token is not valid.

[[nodiscard]] Result<OAuthTokens> exchangeCode(ProviderClient &client, const QString &code, const QString &verifier,
                                               const QString &redirectUri);
/// Keeps the refresh token of @p current if the provider returns no new one.
[[nodiscard]] Result<OAuthTokens> refreshTokens(ProviderClient &client, const OAuthTokens &current);

} // namespace mdash
