#pragma once

#include "base/id.h"

#include <QStringList>

namespace mdash {

/// What a member may do with his team; the numbers are the API's.
enum class TeamPermission { Member = 0, Administrator = 4 };

struct Team
{
    TeamId id;
    OrgId orgId;
    QString uid{}, name{}, email{};
    qint64 memberCount = 0;
};

struct TeamMember
{
    TeamId teamId;
    UserId userId;
    QString login{}, email{}, name{};
    TeamPermission permission = TeamPermission::Member;
    QString userUid{}, teamUid{};
    QStringList syncedBy{}; // the user's sign-in methods if team sync added the member
};

} // namespace mdash
