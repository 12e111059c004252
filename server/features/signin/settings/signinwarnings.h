#pragma once

#include "features/signin/settings/methodsettings.h"
#include "platform/cluster/finding.h"
#include "platform/config/confignotice.h"
#include "platform/config/settings.h"
#include "platform/storage/database.h"

namespace mdash {

/// What the database adds to the question of who can sign in.
struct SignInAccounts
{
    bool hasUsers = true, hasAdministrator = true, hasAnonymousOrg = true;
    QStringList administratorMethods; // to which admin_user is linked

    /// Assumes a new database, into which the organisation of anonymous users will be imported.
    [[nodiscard]] static SignInAccounts assumed(const Settings &file);
    [[nodiscard]] static Result<SignInAccounts> read(const Settings &file, Database &database);
};

/// A cluster warning, with its level in the log and in `check-config`.
struct SignInWarning
{
    ConfigNotice::Level level;
    Finding finding;

    [[nodiscard]] ConfigNotice notice() const { return {level, {}, finding.text + u' ' + finding.advice}; }
    friend bool operator==(const SignInWarning &, const SignInWarning &) = default;
};

[[nodiscard]] std::vector<SignInWarning> signInWarningsOf(const Settings &file, const SignInSettings &settings,
                                                          const SignInAccounts &accounts);

} // namespace mdash
