#pragma once

#include "base/secret.h"
#include "features/identity/people/user.h"
#include "platform/storage/database.h"

namespace mdash {

struct OperatorSignInCode
{
    Secret code;
    QString createdLogin; // of the administrator that was created for it, if any
};

/// The user @p login, or the first server administrator if that is empty. Fails with NotFound, or with Conflict if the user is disabled.
[[nodiscard]] Result<User> userForSignInCode(Database &database, const QString &login);

/// Implements `admin sign-in-code`. Creates a single-use code for userForSignInCode(), which is valid for 90 seconds on any node. If there
/// is no such user and no administrator, it creates one without a password, named after @p login or @p defaultLogin. Also fails with
/// Conflict if the schema has not been migrated.
[[nodiscard]] Result<OperatorSignInCode> createSignInCode(Database &database, const QString &login, const QString &defaultLogin);

} // namespace mdash
