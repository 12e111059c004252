#pragma once

#include "features/identity/sessions/identity.h"
#include "platform/http/router.h"

namespace mdash {

/// The result of authenticating a request by the headers of an auth proxy or a JWT. It is empty if the request has no such header.
struct HeaderAuthentication
{
    std::optional<Identity> identity;
    qint64 now = 0; // epoch ms by the database's clock
    std::optional<QFuture<Result<void>>> wait; // ask again when it has finished; its error ends the request
    std::optional<Error> ignoredBecause; // the request continues as if it had no header
    std::optional<std::chrono::milliseconds> validFor; // as in Principal
};

/// What sessions need from the external sign-in methods. One per worker. This base class behaves as if none were configured, and
/// features/signin/login implements them.
class ExternalSignIn
{
public:
    virtual ~ExternalSignIn() = default;
    [[nodiscard]] static ExternalSignIn &none()
    {
        static ExternalSignIn instance;
        return instance;
    }

    [[nodiscard]] virtual Result<HeaderAuthentication> byJwt(const Request &, OrgId) { return {}; }
    [[nodiscard]] virtual Result<HeaderAuthentication> byProxy(const Request &, OrgId) { return {}; }
    virtual void stripCredentials(Request &) {}
    /// Called for a session whose OAuth tokens are due for a refresh. The request waits for the result, if there is one.
    [[nodiscard]] virtual std::optional<QFuture<Result<void>>> refreshTokens(SessionId) { return std::nullopt; }

    [[nodiscard]] virtual bool allowsForm() const { return true; }
    /// The response to GET /login for a visitor without a session: @p form, or a redirect that signs them in.
    [[nodiscard]] virtual Reply signInPage(const Request &, const Response &form) { return Result<Response>(form); }
    /// The response to /logout, after the session has ended: @p usual, or a redirect to the provider.
    [[nodiscard]] virtual Response afterSignOut(SessionId, Response usual) { return usual; }
};

} // namespace mdash
