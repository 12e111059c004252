#pragma once

#include "base/error.h"
#include "client/httpline.h"

namespace mdash::console {

/// What a person or a file says to prove who asks.
struct Credentials
{
    enum class Kind { Password, Token, Code };
    Kind kind = Kind::Password;
    QString user; // of a password
    Secret secret;
    bool signsInAgain = true; // when the session has ended; else a person is asked
};

/// What signs every request, at any node of the cluster.
struct SignedIn
{
    Secret authorization; // value of the header
    QString user; // login; empty for a token that is nobody's
    bool isSession = false; // that ends by signing out
};

/// Asks @p node for a session; one that has no sessions for consoles yet gets the password with each request. Calls @p done once,
/// unless @p context is gone. Fails with Unauthenticated if the credentials are wrong.
void signIn(HttpLine &line, const QUrl &node, const Credentials &credentials, QObject *context,
            std::function<void(const Result<SignedIn> &)> done);

/// Ends a session on all nodes. Calls @p done at most a second later, unless @p context is gone.
void endSession(HttpLine &line, const QUrl &node, const Secret &authorization, QObject *context, std::function<void()> done);

} // namespace mdash::console
