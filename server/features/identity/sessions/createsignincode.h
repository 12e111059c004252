#pragma once

#include "base/secret.h"
#include "platform/storage/database.h"

namespace mdash {

/// Implements `admin sign-in-code`. Creates a single-use code for @p login, or for the first server administrator if that is empty. The
/// code is valid for 90 seconds on any node. Fails with NotFound, or with Conflict if the user is disabled or the database is from an older
/// release.
[[nodiscard]] Result<Secret> createSignInCode(Database &database, const QString &login);

} // namespace mdash
