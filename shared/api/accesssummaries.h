#pragma once

#include "api/codec/described.h"

#include <QString>

#include <vector>

// Summaries of the members, sessions and permissions of users and teams, for lists that show them all at once.
namespace mdash {

/// An element of GET /api/org/team-members: a team that has members.
struct TeamRoster
{
    qint64 teamId = 0;
    QString name;
    std::vector<qint64> userIds;
};
template<>
inline constexpr auto members<TeamRoster> =
    MemberList{member("teamId", &TeamRoster::teamId), member("name", &TeamRoster::name), member("userIds", &TeamRoster::userIds)};

/// An element of GET /api/admin/sessions/counts: a user who is signed in.
struct SessionCount
{
    qint64 userId = 0;
    qint64 count = 0;
};
template<>
inline constexpr auto members<SessionCount> = MemberList{member("userId", &SessionCount::userId), member("count", &SessionCount::count)};

/// An element of GET /api/teams/:id/grants: a permission granted to the team.
struct TeamGrant
{
    QString kind; // "folder" or "dashboard"
    QString uid, title;
    QString permission; // View, Edit or Admin
};
template<>
inline constexpr auto members<TeamGrant> = MemberList{member("kind", &TeamGrant::kind), member("uid", &TeamGrant::uid),
                                                      member("title", &TeamGrant::title), member("permission", &TeamGrant::permission)};

} // namespace mdash
