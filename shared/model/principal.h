#pragma once

#include "base/id.h"
#include "model/roles.h"

#include <QString>

#include <chrono>
#include <optional>

namespace mdash {

/// Who asks. Made by the Authenticator for each request; a plain value.
struct Principal
{
    enum class Kind { Nobody, Anonymous, User, ServiceAccount, ApiKey };

    Kind kind = Kind::Nobody;
    UserId userId;      // 0 for anonymous and legacy API keys
    OrgId orgId;        // the organisation of this request
    OrgRole role = OrgRole::None;
    bool isServerAdmin = false;
    QString login;
    QString name;
    QString email;
    SessionId sessionId; // set when signed in by cookie
    TokenId tokenId{};   // set when signed in by a token
    /// Set while the database does not answer: the session was checked just before, and what is shown is as old as this.
    std::optional<std::chrono::milliseconds> staleFor{};
    bool isReadOnly = false; // the session is guarded, and no window for writing is open
    QString writeReason{}; // of the window that is
    /// For a JWT or an auth proxy: how long an open connection may rely on this authentication.
    std::optional<std::chrono::milliseconds> validFor{};

    [[nodiscard]] bool isSignedIn() const { return kind != Kind::Nobody; }
    /// A person: not anonymous, no token.
    [[nodiscard]] bool isUser() const { return kind == Kind::User; }
    [[nodiscard]] bool isWithoutSession(UserId user) const { return isUser() && userId == user && !sessionId.isSet(); }
    [[nodiscard]] bool hasExpiredAfter(std::chrono::milliseconds age) const { return validFor && age > *validFor; }
};

} // namespace mdash
