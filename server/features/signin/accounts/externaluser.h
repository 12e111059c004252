#pragma once

#include "api/signin.h"
#include "base/id.h"
#include "model/roles.h"

namespace mdash {

using OrgRoles = std::map<OrgId, OrgRole>;

/// A person as a provider describes them, and how the method's settings map them.
struct ExternalUser
{
    /// How to find an existing user if the subject is not linked yet.
    enum class Lookup { None, Email, EmailOrLogin };

    QString method, subject; // as in LinkedIdentity
    QString login, email, name; // an empty e-mail address or name leaves the stored one as it is
    bool isEmailVerified = false;
    Lookup lookup = Lookup::None;
    QStringList removedSubjects; // of this method, which the provider has confirmed not to have any more
    bool allowsSignUp = false;

    // Each of these is synchronised only if it is set.
    std::optional<OrgRoles> roles;
    std::optional<bool> isServerAdmin;
    std::optional<QStringList> groups; // for team sync

    std::vector<SignInSource> sources;
    std::vector<SignInStep> steps;
};

} // namespace mdash
