#pragma once

#include "base/secret.h"
#include "platform/storage/database.h"

namespace mdash {

struct OperatorSignInCode
{
    Secret code;
    QString createdLogin; // of the administrator that was created for it, if any
};

/// Implements `admin sign-in-code`. Creates a single-use code for @p login, or for the first server administrator if that is empty. The
/// code is valid for 90 seconds on any node. If there is no such user and no administrator, it creates one without a password, named after
/// @p login or @p defaultLogin. Fails with NotFound, or with Conflict if the user is disabled or the database is from an older release.
[[nodiscard]] Result<OperatorSignInCode> createSignInCode(Database &database, const QString &login, const QString &defaultLogin);

} // namespace mdash
