#pragma once

#include "features/people/user.h"
#include "platform/storage/database.h"

namespace mdash {

/// `admin reset-password`: sets the password of @p login, or of the first server administrator if it is empty, and ends
/// his sessions. Answers the login. Fails with NotFound, or InvalidInput for a password that is too short.
[[nodiscard]] Result<QString> resetPassword(Database &database, const QString &login, const Secret &password);

/// Whom a command of the server program means: @p login, or the first server administrator if it is empty. Fails with NotFound.
[[nodiscard]] Result<User> userOrAdministrator(Database &database, const QString &login);

} // namespace mdash
