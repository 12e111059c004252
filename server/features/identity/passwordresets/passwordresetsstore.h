#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Rows of password_reset. Codes are 64 hexadecimal digits of SHA-256; each serves once, for 20 minutes, a user who may sign in.
class PasswordResetsStore
{
public:
    explicit PasswordResetsStore(Database &database) : m_database(database) {}

    /// Ends the user's other codes, and deletes the ones that are too old.
    Result<void> insert(UserId userId, const QString &codeHash);
    /// Whom the code serves.
    [[nodiscard]] Result<std::optional<UserId>> find(const QString &codeHash);
    /// Sets the password and ends all sessions and codes of the user; false, and nothing done, if the code does not serve any more.
    Result<bool> use(const QString &codeHash, const QString &passwordHash);

    /// Records that the code was mailed to @p email as an invitation. It is valid for @p validity, until the user signs in, their address
    /// changes, or @p author is no longer a server administrator.
    Result<void> markAsInvitation(const QString &codeHash, const QString &email, UserId author, std::chrono::milliseconds validity);
    [[nodiscard]] Result<bool> isInvited(UserId userId);
    [[nodiscard]] Result<std::vector<QString>> invitedAddresses(OrgId orgId);

private:
    Database &m_database;
};

} // namespace mdash
