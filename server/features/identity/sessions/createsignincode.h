#pragma once

#include "base/secret.h"
#include "platform/storage/database.h"

namespace mdash {

/// `admin sign-in-code`: makes a code that signs in @p login, or the first server administrator if it is empty, once within 90 seconds, at
/// any node. Fails with NotFound, or Conflict if the user is disabled or the database is of an older release.
[[nodiscard]] Result<Secret> makeSignInCode(Database &database, const QString &login);

} // namespace mdash
