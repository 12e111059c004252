#pragma once

#include "features/identity/sessions/verifiedpasswords.h"

namespace mdash {

struct PasswordChain
{
    PasswordAttempt attempt;
    PasswordHasher &hasher;
    std::optional<QString> phc;
    PasswordDirectory directory;
    bool isLocalFirst = false;
};

/// Tries the directory and the local hash until one accepts the password. A wrong password always costs both, whether or not the user
/// exists.
[[nodiscard]] QFuture<Result<VerifiedPasswords::Verdict>> verifyInTurn(PasswordChain chain);

} // namespace mdash
