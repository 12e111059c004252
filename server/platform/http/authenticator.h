#pragma once

#include "model/principal.h"
#include "platform/http/request.h"

#include <QFuture>

namespace mdash {

/// What authentication found, and what the answer must carry for it.
struct Authentication
{
    Principal principal;
    std::vector<std::string> setCookies; // whole Set-Cookie values
    /// A present but bad credential, or a database that does not answer: the request ends with it (cookies still go out), unless
    /// the principal is a remembered one and the route answers those.
    std::optional<Error> error;
    /// A program sent the credential by itself, which no browser adds for other sites: the request needs no cross-site check.
    bool isByHeader = false;
    std::string redirect; // a page load that must be repeated, for another one got the new token; else empty
    /// The answer needs a slow hash that runs elsewhere: ask again, on a worker, when this is finished. An error ends
    /// the request. With `error`, the session may still arrive from outage mode, and that error applies if it does not.
    std::optional<QFuture<Result<void>>> wait;
    /// A proxy may have added the credential because of its own cookie, so the request needs the cross-site check.
    bool isByProxy = false;
};

/// Says who asks. One per worker, on its thread. Implemented in features/identity/sessions.
class Authenticator
{
public:
    virtual ~Authenticator() = default;
    [[nodiscard]] virtual Authentication authenticate(const Request &request) = 0;
    /// Removes the credentials of external sign-in methods, so that no handler can pass them on.
    virtual void stripCredentials(Request &) {}
};

/// Says whether a caller may do something at all. One per worker. Implemented in features/identity/permissions.
class Authorizer
{
public:
    virtual ~Authorizer() = default;
    [[nodiscard]] virtual Result<bool> hasAction(const Principal &caller, std::string_view action) = 0;
    /// Fails with Forbidden if the caller has reached his quota of @p target.
    [[nodiscard]] virtual Result<void> requireRoom(const Principal &caller, std::string_view target) = 0;
};

} // namespace mdash
