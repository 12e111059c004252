#pragma once

#include "base/secret.h"
#include "features/sessions/identity.h"
#include "platform/storage/database.h"

namespace mdash {

/// Rows of sign_in_code. A code signs its user in once, on any node; the table holds its SHA-256 only.
class SignInCodesStore
{
public:
    static constexpr std::chrono::seconds lifetime{90};

    explicit SignInCodesStore(Database &database) : m_database(database) {}

    /// Makes a code for the user, and deletes those that are too old.
    Result<Secret> make(UserId userId);
    /// Whom @p code signs in, by id and login; nobody if it is unknown, used or too old, or he may not sign in.
    Result<std::optional<Identity>> use(const Secret &code);

private:
    Database &m_database;
};

} // namespace mdash
