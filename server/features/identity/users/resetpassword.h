#pragma once

#include "features/identity/users/usersservice.h"
#include "platform/storage/database.h"

namespace mdash {

/// Implements `admin reset-password`. Sets the password of @p login, or of the first server administrator if that is empty, and revokes the
/// user's sessions. Returns the login. Fails with NotFound, with Forbidden for an external user, or with InvalidInput if the password is
/// too weak.
[[nodiscard]] Result<QString> resetPassword(Database &database, const SignInPolicy &policy, const NewUserPolicy &passwords,
                                            const QString &login, const Secret &password);

} // namespace mdash
