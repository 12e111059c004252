#pragma once

#include "base/clock.h"
#include "base/secret.h"

#include <QStringList>

#include <optional>

namespace mdash {

/// What a provider's token endpoint returns.
struct OAuthTokens
{
    Secret access, refresh, id;
    bool usedBasicAuth = false; // how the client authenticated, so that a refresh needs only one request
    QStringList signInClaims; // the names of the claims in the ID token of the sign-in
    // Not stored:
    Secret claims; // the token that `id_token_attribute_name` names, if that is not the ID token
    std::optional<Millis> lifetime; // until the access token or the ID token expires
};

} // namespace mdash
