#pragma once

#include "features/identity/people/user.h"
#include "platform/storage/database.h"

namespace mdash {

/// Implements `admin reset-password`. Sets the password of @p login, or of the first server administrator if that is empty, and revokes the
/// user's sessions. Returns the login. Fails with NotFound, with Forbidden for an external user, or with InvalidInput if the password is
/// too short.
[[nodiscard]] Result<QString> resetPassword(Database &database, const SignInPolicy &policy, const QString &login, const Secret &password);

} // namespace mdash
