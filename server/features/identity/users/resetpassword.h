#pragma once

#include "features/identity/people/user.h"
#include "platform/storage/database.h"

namespace mdash {

/// Implements `admin reset-password`. Sets the password of @p login, or of the first server administrator if that is empty, and revokes the
/// user's sessions. Returns the login. Fails with NotFound, or with InvalidInput if the password is too short.
[[nodiscard]] Result<QString> resetPassword(Database &database, const QString &login, const Secret &password);

/// The user that a command-line command applies to: @p login, or the first server administrator if that is empty. Fails with NotFound.
[[nodiscard]] Result<User> userOrAdministrator(Database &database, const QString &login);

} // namespace mdash
