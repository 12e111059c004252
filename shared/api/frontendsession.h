#pragma once

#include "api/codec/described.h"

#include <QString>

#include <optional>

namespace mdash {

struct SessionUser
{
    qint64 id = 0;
    QString login, name, email;
};

/// Each preference comes from the first that sets it: the user, their teams, the organisation or the server settings.
struct SessionPreferences
{
    QString theme, language, timezone, weekStart;
    QString homeDashboardUid; // a dashboard that the caller may view; empty if there is none
};

/// GET /api/frontend/session: the current user, and what the UI may offer them.
struct FrontendSession
{
    std::optional<SessionUser> user; // absent for an anonymous visitor
    qint64 orgId = 0;
    std::vector<std::string> actions; // actions that routes require and that the caller has in at least one scope
    SessionPreferences preferences;
    bool hidesSignOut = false;
};

template<>
inline constexpr auto members<SessionUser> = MemberList{member("id", &SessionUser::id), member("login", &SessionUser::login),
                                                        member("name", &SessionUser::name), member("email", &SessionUser::email)};
template<>
inline constexpr auto members<SessionPreferences> =
    MemberList{member("theme", &SessionPreferences::theme), member("language", &SessionPreferences::language),
               member("timezone", &SessionPreferences::timezone), member("weekStart", &SessionPreferences::weekStart),
               member("homeDashboardUID", &SessionPreferences::homeDashboardUid)};
template<>
inline constexpr auto members<FrontendSession> =
    MemberList{member("user", &FrontendSession::user), member("orgId", &FrontendSession::orgId),
               member("actions", &FrontendSession::actions), member("preferences", &FrontendSession::preferences),
               sparse("hidesSignOut", &FrontendSession::hidesSignOut)};

} // namespace mdash
