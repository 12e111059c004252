#pragma once

#include "api/described.h"

#include <QString>

#include <optional>

namespace mdash {

struct SessionUser
{
    qint64 id = 0;
    QString login, name, email;
};

/// Of the user, else of his teams, else of the organisation, else of the settings.
struct SessionPreferences
{
    QString theme, language, timezone, weekStart;
    QString homeDashboardUid; // one that the caller may view; empty: none
};

/// GET /api/frontend/session: who looks at the page, and what it may offer him.
struct FrontendSession
{
    std::optional<SessionUser> user; // absent for a visitor
    qint64 orgId = 0;
    std::vector<std::string> actions; // that routes ask for, and that the caller has somewhere
    SessionPreferences preferences;
};

template<>
inline constexpr auto members<SessionUser> = std::tuple{member("id", &SessionUser::id), member("login", &SessionUser::login),
                                                        member("name", &SessionUser::name), member("email", &SessionUser::email)};
template<>
inline constexpr auto members<SessionPreferences> =
    std::tuple{member("theme", &SessionPreferences::theme), member("language", &SessionPreferences::language),
               member("timezone", &SessionPreferences::timezone), member("weekStart", &SessionPreferences::weekStart),
               member("homeDashboardUID", &SessionPreferences::homeDashboardUid)};
template<>
inline constexpr auto members<FrontendSession> =
    std::tuple{member("user", &FrontendSession::user), member("orgId", &FrontendSession::orgId),
               member("actions", &FrontendSession::actions), member("preferences", &FrontendSession::preferences)};

} // namespace mdash
