#pragma once

#include "base/id.h"
#include "model/roles.h"

#include <QString>

#include <optional>

namespace mdash {

/// What somebody is invited to.
struct NewInvitation
{
    OrgId orgId;
    QString email, name;
    OrgRole role = OrgRole::Viewer;
    UserId invitedBy;
    TokenId apiKey{}; // the author, if it is no user or service account
};

/// One that waits to be accepted.
struct Invitation
{
    qint64 id = 0;
    QString code; // a secret: whoever knows it gets the role
    NewInvitation offer;
    QString inviterLogin, inviterEmail, inviterName; // empty if he is gone, or was a token
    qint64 createdAt = 0; // ms
    std::optional<qint64> mailedAt{}; // ms
};

} // namespace mdash
