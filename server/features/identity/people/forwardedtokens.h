#pragma once

#include "base/error.h"
#include "base/id.h"
#include "base/secret.h"

#include <QFuture>

#include <functional>

namespace mdash {

/// What a data source with `oauthPassThru` receives. Both are empty if the session did not sign in with OAuth.
struct ForwardedTokens
{
    Secret accessToken, idToken;
};

/// Returns a session's tokens, after a refresh if they have expired. Call it on any thread. The future finishes on any thread.
using ForwardedTokenSource = std::function<QFuture<Result<ForwardedTokens>>(SessionId)>;

} // namespace mdash
