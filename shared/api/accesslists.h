#pragma once

#include "api/people.h"

#include <optional>

// The parts of the responses about users, teams and service accounts that the console reads.
namespace mdash {

/// One page of any list.
struct CountedPage
{
    qint64 totalCount = 0;
};
template<>
inline constexpr auto members<CountedPage> = MemberList{member("totalCount", &CountedPage::totalCount)};

/// GET /api/org/users/search.
struct OrgUserPage
{
    qint64 totalCount = 0;
    std::vector<OrgUserReport> orgUsers;
};
template<>
inline constexpr auto members<OrgUserPage> =
    MemberList{member("totalCount", &OrgUserPage::totalCount), member("orgUsers", &OrgUserPage::orgUsers)};

/// An element of GET /api/org/users/lookup.
struct MemberHit
{
    qint64 userId = 0;
    QString login;
};
template<>
inline constexpr auto members<MemberHit> = MemberList{member("userId", &MemberHit::userId), member("login", &MemberHit::login)};

/// An element of GET /api/users/:id/orgs.
struct MembershipReport
{
    qint64 orgId = 0;
    QString name;
    QString role;
};
template<>
inline constexpr auto members<MembershipReport> =
    MemberList{member("orgId", &MembershipReport::orgId), member("name", &MembershipReport::name), member("role", &MembershipReport::role)};

/// An element of GET /api/org/invites.
struct InvitationReport
{
    QString code;
    QString email;
    QString name;
    QString role;
    QString invitedByLogin;
    QString url;
    QString createdOn;
};
template<>
inline constexpr auto members<InvitationReport> = MemberList{member("code", &InvitationReport::code),
                                                             member("email", &InvitationReport::email),
                                                             member("name", &InvitationReport::name),
                                                             member("role", &InvitationReport::role),
                                                             member("invitedByLogin", &InvitationReport::invitedByLogin),
                                                             member("url", &InvitationReport::url),
                                                             member("createdOn", &InvitationReport::createdOn)};

/// GET /api/teams/:id.
struct TeamReport
{
    qint64 id = 0;
    QString name;
    QString email;
    qint64 memberCount = 0;
};
template<>
inline constexpr auto members<TeamReport> =
    MemberList{member("id", &TeamReport::id), member("name", &TeamReport::name), member("email", &TeamReport::email),
               member("memberCount", &TeamReport::memberCount)};

/// GET /api/teams/search.
struct TeamPage
{
    qint64 totalCount = 0;
    std::vector<TeamReport> teams;
};
template<>
inline constexpr auto members<TeamPage> = MemberList{member("totalCount", &TeamPage::totalCount), member("teams", &TeamPage::teams)};

/// An element of GET /api/teams/:id/members. `permission` is 4 for a team administrator.
struct TeamMemberReport
{
    qint64 teamId = 0;
    qint64 userId = 0;
    QString login;
    QString name;
    QString email;
    int permission = 0;
};
template<>
inline constexpr auto members<TeamMemberReport> =
    MemberList{member("teamId", &TeamMemberReport::teamId), member("userId", &TeamMemberReport::userId),
               member("login", &TeamMemberReport::login),   member("name", &TeamMemberReport::name),
               member("email", &TeamMemberReport::email),   member("permission", &TeamMemberReport::permission)};

/// GET /api/serviceaccounts/:id.
struct ServiceAccountReport
{
    qint64 id = 0;
    qint64 orgId = 0;
    QString name;
    QString login;
    QString role;
    bool isDisabled = false;
    qint64 tokens = 0;
    std::optional<QString> firstTokenExpiration;
};
template<>
inline constexpr auto members<ServiceAccountReport> = MemberList{
    member("id", &ServiceAccountReport::id),         member("orgId", &ServiceAccountReport::orgId),
    member("name", &ServiceAccountReport::name),     member("login", &ServiceAccountReport::login),
    member("role", &ServiceAccountReport::role),     member("isDisabled", &ServiceAccountReport::isDisabled),
    member("tokens", &ServiceAccountReport::tokens), member("firstTokenExpiration", &ServiceAccountReport::firstTokenExpiration)};

/// GET /api/serviceaccounts/search.
struct ServiceAccountPage
{
    qint64 totalCount = 0;
    std::vector<ServiceAccountReport> serviceAccounts;
};
template<>
inline constexpr auto members<ServiceAccountPage> =
    MemberList{member("totalCount", &ServiceAccountPage::totalCount), member("serviceAccounts", &ServiceAccountPage::serviceAccounts)};

/// An element of GET /api/serviceaccounts/:id/tokens.
struct TokenReport
{
    qint64 id = 0;
    QString name;
    QString created;
    std::optional<QString> lastUsedAt;
    std::optional<QString> expiration;
};
template<>
inline constexpr auto members<TokenReport> =
    MemberList{member("id", &TokenReport::id), member("name", &TokenReport::name), member("created", &TokenReport::created),
               member("lastUsedAt", &TokenReport::lastUsedAt), member("expiration", &TokenReport::expiration)};

/// Response of POST /api/serviceaccounts/:id/tokens.
struct CreatedToken
{
    Secret key;
};
template<>
inline constexpr auto members<CreatedToken> = MemberList{member("key", &CreatedToken::key)};

} // namespace mdash
