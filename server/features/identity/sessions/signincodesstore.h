#pragma once

#include "base/secret.h"
#include "features/identity/sessions/identity.h"
#include "platform/storage/database.h"

namespace mdash {

/// Accesses the table sign_in_code. A code signs its user in once, on any node. Only its SHA-256 is stored.
class SignInCodesStore
{
public:
    static constexpr std::chrono::seconds lifetime{90};
    static constexpr std::size_t codeLength = 32; // 190 random bits, so no rate limit is needed

    explicit SignInCodesStore(Database &database) : m_database(database) {}

    struct Owner : Identity
    {
        QString grantUid;
    };

    /// Creates a code for the user and deletes expired codes. The code's session will share the OAuth tokens of @p origin, and end with
    /// them.
    Result<Secret> create(UserId userId, SessionId origin = {});
    /// The id and login of the user that @p code signs in. Empty if the code is unknown, used or expired, or if the user may not sign in.
    Result<std::optional<Owner>> use(const Secret &code);

private:
    Database &m_database;
};

} // namespace mdash
