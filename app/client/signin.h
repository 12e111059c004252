#pragma once

#include "base/error.h"
#include "client/httpclient.h"

namespace mdash::console {

/// Sign-in credentials, entered by the user or read from a file.
struct Credentials
{
    enum class Kind { Password, Token, Code };
    Kind kind = Kind::Password;
    QString user; // only for Kind::Password
    Secret secret;
    bool signsInAgain = true; // automatically, when the session ends; otherwise the user is prompted
};

/// Authenticates requests to any node of the cluster.
struct SignedIn
{
    Secret authorization; // value of the Authorization header
    QString user; // login; empty for a token without a user
    bool isSession = false; // a session must be ended by signing out
};

/// Requests a session from @p node. Falls back to basic authentication if the node does not support console sessions. Calls @p done once,
/// unless @p context has been destroyed. Fails with Unauthenticated if the credentials are wrong.
void signIn(HttpClient &http, const QUrl &node, const Credentials &credentials, QObject *context,
            std::function<void(const Result<SignedIn> &)> done);

/// Ends a session on all nodes. Calls @p done within one second, unless @p context has been destroyed.
void endSession(HttpClient &http, const QUrl &node, const Secret &authorization, QObject *context, std::function<void()> done);

} // namespace mdash::console
