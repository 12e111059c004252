#pragma once

#include "api/codec/described.h"
#include "base/secret.h"

#include <QString>
#include <QStringList>

#include <vector>

namespace mdash {

/// An element of GET /api/org/users: a member of the caller's organisation.
struct OrgUserReport
{
    qint64 userId = 0;
    QString login, name, email;
    QString role; // Viewer, Editor, Admin or None
    QString lastSeenAt; // ISO 8601; a time ten years ago means never
    bool isDisabled = false;
    std::optional<QStringList> authLabels{};
    std::optional<bool> isExternallySynced{}; // the role is read-only
    friend bool operator==(const OrgUserReport &, const OrgUserReport &) = default;
};
template<>
inline constexpr auto members<OrgUserReport> = MemberList{member("userId", &OrgUserReport::userId),
                                                          member("login", &OrgUserReport::login),
                                                          member("name", &OrgUserReport::name),
                                                          member("email", &OrgUserReport::email),
                                                          member("role", &OrgUserReport::role),
                                                          member("lastSeenAt", &OrgUserReport::lastSeenAt),
                                                          member("isDisabled", &OrgUserReport::isDisabled),
                                                          member("authLabels", &OrgUserReport::authLabels),
                                                          member("isExternallySynced", &OrgUserReport::isExternallySynced)};

/// An element of GET /api/users: any user. Only for server administrators.
struct UserReport
{
    qint64 id = 0;
    QString uid, name, login, email;
    QString avatarUrl; // a path
    bool isAdmin = false; // server administrator
    bool isDisabled = false;
    QString lastSeenAt; // as in OrgUserReport
    QString lastSeenAtAge; // in the largest whole unit, such as "2 days"
    QStringList authLabels;
    friend bool operator==(const UserReport &, const UserReport &) = default;
};
template<>
inline constexpr auto members<UserReport> = MemberList{member("id", &UserReport::id),
                                                       member("uid", &UserReport::uid),
                                                       member("name", &UserReport::name),
                                                       member("login", &UserReport::login),
                                                       member("email", &UserReport::email),
                                                       member("avatarUrl", &UserReport::avatarUrl),
                                                       member("isAdmin", &UserReport::isAdmin),
                                                       member("isDisabled", &UserReport::isDisabled),
                                                       member("lastSeenAt", &UserReport::lastSeenAt),
                                                       member("lastSeenAtAge", &UserReport::lastSeenAtAge),
                                                       member("authLabels", &UserReport::authLabels)};

/// GET /api/users/search.
struct UserPage
{
    qint64 totalCount = 0;
    std::vector<UserReport> users;
    qint64 page = 1, perPage = 0;
    friend bool operator==(const UserPage &, const UserPage &) = default;
};
template<>
inline constexpr auto members<UserPage> = MemberList{member("totalCount", &UserPage::totalCount), member("users", &UserPage::users),
                                                     member("page", &UserPage::page), member("perPage", &UserPage::perPage)};

/// GET /api/users/:id, /api/users/lookup and /api/user.
struct ProfileReport
{
    qint64 id = 0;
    QString uid, email, name, login;
    QString theme;
    qint64 orgId = 0; // the active organisation
    bool isGrafanaAdmin = false; // server administrator
    bool isDisabled = false, isExternal = false;
    QStringList authLabels;
    QString updatedAt, createdAt; // ISO 8601
    QString avatarUrl; // a path
    std::optional<bool> isExternallySynced{}, isGrafanaAdminExternallySynced{}; // the roles, or isGrafanaAdmin, are read-only
    std::optional<QStringList> unconfirmed{}; // "login" or "email": the user chose it, and no mail or administrator has confirmed it
    friend bool operator==(const ProfileReport &, const ProfileReport &) = default;
};
template<>
inline constexpr auto members<ProfileReport> =
    MemberList{member("id", &ProfileReport::id),
               member("uid", &ProfileReport::uid),
               member("email", &ProfileReport::email),
               member("name", &ProfileReport::name),
               member("login", &ProfileReport::login),
               member("theme", &ProfileReport::theme),
               member("orgId", &ProfileReport::orgId),
               member("isGrafanaAdmin", &ProfileReport::isGrafanaAdmin),
               member("isDisabled", &ProfileReport::isDisabled),
               member("isExternal", &ProfileReport::isExternal),
               member("isExternallySynced", &ProfileReport::isExternallySynced),
               member("isGrafanaAdminExternallySynced", &ProfileReport::isGrafanaAdminExternallySynced),
               member("authLabels", &ProfileReport::authLabels),
               member("updatedAt", &ProfileReport::updatedAt),
               member("createdAt", &ProfileReport::createdAt),
               member("avatarUrl", &ProfileReport::avatarUrl),
               member("unconfirmed", &ProfileReport::unconfirmed)};

/// POST /api/admin/users.
struct NewUser
{
    QString login, name, email;
    Secret password;
};
template<>
inline constexpr auto members<NewUser> = MemberList{member("login", &NewUser::login), member("name", &NewUser::name),
                                                    member("email", &NewUser::email), member("password", &NewUser::password)};

/// Response of POST /api/admin/users.
struct CreatedUser
{
    qint64 id = 0;
};
template<>
inline constexpr auto members<CreatedUser> = MemberList{member("id", &CreatedUser::id)};

/// PATCH /api/org/users/:userId.
struct RoleChange
{
    QString role;
};
template<>
inline constexpr auto members<RoleChange> = MemberList{member("role", &RoleChange::role)};

} // namespace mdash
