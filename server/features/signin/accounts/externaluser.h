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

    QString method, subject, stableId; // as in LinkedIdentity
    QString login, email, name; // an empty e-mail address or name leaves the stored one as it is
    bool isEmailVerified = false;
    Lookup lookup = Lookup::None;
    QStringList removedSubjects; // links that the provider has confirmed to be gone: the stable id of each, or else its subject
    bool allowsSignUp = false;
    bool isRefusedByPolicy = false; // see refuseByPolicy()

    // Each of these is synchronised only if it is set. What is unknown stays unset, so it grants nothing and takes nothing away.
    std::optional<OrgRoles> roles;
    std::optional<bool> isServerAdmin;
    std::optional<QStringList> groups; // for team sync
    bool areRolesUnknown = false; // the claims that decide them could not be read
    bool keepsOtherOrgs = false; // `roles` says nothing about the organisations that it omits

    std::vector<SignInSource> sources;
    std::vector<SignInStep> steps;
};

} // namespace mdash
