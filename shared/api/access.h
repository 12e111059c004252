#pragma once

#include "api/administration.h"

namespace mdash {

/// A session that is still valid.
struct SessionReport
{
    qint64 id = 0, userId = 0;
    QString login;
    bool isActive = false; // true for the caller's own session
    bool isConsole = false; // created by /api/login/console
    QString clientIp, browser, browserVersion, os;
    QString createdAt, seenAt; // ISO 8601
};

/// GET /api/admin/sessions.
struct SessionPage
{
    qint64 totalCount = 0;
    std::vector<SessionReport> sessions;
};

/// GET /api/access-control/:resource/:id/teams/:teamId. The JSON of an AccessExplanation can also be read as this type.
struct GrantedAccess
{
    QString permission; // View, Edit or Admin; empty if there is none
    std::vector<AccessReason> reasons; // strongest first
    bool isDisabled = false;
};

template<>
inline constexpr auto members<SessionReport> = MemberList{member("id", &SessionReport::id),
                                                          member("userId", &SessionReport::userId),
                                                          member("login", &SessionReport::login),
                                                          member("isActive", &SessionReport::isActive),
                                                          member("isConsole", &SessionReport::isConsole),
                                                          member("clientIp", &SessionReport::clientIp),
                                                          member("browser", &SessionReport::browser),
                                                          member("browserVersion", &SessionReport::browserVersion),
                                                          member("os", &SessionReport::os),
                                                          member("createdAt", &SessionReport::createdAt),
                                                          member("seenAt", &SessionReport::seenAt)};
template<>
inline constexpr auto members<SessionPage> =
    MemberList{member("totalCount", &SessionPage::totalCount), member("sessions", &SessionPage::sessions)};
template<>
inline constexpr auto members<GrantedAccess> =
    MemberList{member("permission", &GrantedAccess::permission), member("reasons", &GrantedAccess::reasons),
               sparse("isDisabled", &GrantedAccess::isDisabled)};

} // namespace mdash
