#pragma once

#include "api/codec/described.h"
#include "base/secret.h"

#include <QStringList>

#include <map>
#include <optional>

namespace mdash {

/// An OAuth provider on the sign-in page. Its button leads to /login/<provider>.
struct SignInButton
{
    QString provider;
    QString name;
    QString icon;
};
template<>
inline constexpr auto members<SignInButton> =
    MemberList{member("provider", &SignInButton::provider), member("name", &SignInButton::name), member("icon", &SignInButton::icon)};

/// GET /api/login/options, which needs no sign-in.
struct SignInOptions
{
    std::vector<SignInButton> providers;
    bool showsForm = true;
    bool allowsPasswordReset = true;
    QString loginHint;
    QString passwordHint;
    UserText error; // why this browser's last sign-in was refused; returned only once
};
template<>
inline constexpr auto members<SignInOptions> = MemberList{member("providers", &SignInOptions::providers),
                                                          member("showsForm", &SignInOptions::showsForm),
                                                          member("allowsPasswordReset", &SignInOptions::allowsPasswordReset),
                                                          member("loginHint", &SignInOptions::loginHint),
                                                          member("passwordHint", &SignInOptions::passwordHint),
                                                          member("error", &SignInOptions::error)};

/// Data from the provider, such as the claims of a token or an LDAP entry. It never holds a token or password.
struct SignInSource
{
    UserText name;
    RawJson content;
};
template<>
inline constexpr auto members<SignInSource> = MemberList{member("name", &SignInSource::name), member("content", &SignInSource::content)};

/// One step of the mapping from the provider's data to a user.
struct SignInStep
{
    QString setting; // the key that decides, such as "role_attribute_path"; may be empty
    UserText result;
};
template<>
inline constexpr auto members<SignInStep> = MemberList{member("setting", &SignInStep::setting), member("result", &SignInStep::result)};

struct SignInRole
{
    qint64 orgId = 0;
    QString orgName;
    QString role; // empty if the membership would be removed
    QString currentRole; // empty if the user is not a member now
};
template<>
inline constexpr auto members<SignInRole> = MemberList{member("orgId", &SignInRole::orgId), member("orgName", &SignInRole::orgName),
                                                       member("role", &SignInRole::role), member("currentRole", &SignInRole::currentRole)};

struct SignInTeam
{
    QString orgName;
    QString name;
    QString group; // the group that grants the membership; empty if it would be removed
};
template<>
inline constexpr auto members<SignInTeam> =
    MemberList{member("orgName", &SignInTeam::orgName), member("name", &SignInTeam::name), member("group", &SignInTeam::group)};

/// What a sign-in would do.
struct SignInReport
{
    UserText refusal; // empty if it would succeed
    std::vector<SignInSource> sources;
    std::vector<SignInStep> steps;
    QString subject;
    QString login;
    QString email;
    QString name;
    QStringList groups;
    qint64 userId = 0; // 0 if a user would be created
    bool isServerAdmin = false;
    std::vector<SignInRole> roles;
    std::vector<SignInTeam> teams;
};
template<>
inline constexpr auto members<SignInReport> =
    MemberList{member("refusal", &SignInReport::refusal), member("sources", &SignInReport::sources),
               member("steps", &SignInReport::steps),     member("subject", &SignInReport::subject),
               member("login", &SignInReport::login),     member("email", &SignInReport::email),
               member("name", &SignInReport::name),       member("groups", &SignInReport::groups),
               member("userId", &SignInReport::userId),   member("isServerAdmin", &SignInReport::isServerAdmin),
               member("roles", &SignInReport::roles),     member("teams", &SignInReport::teams)};

/// POST /api/admin/sign-in/providers/:provider/test. OAuth providers need no field.
struct SignInTestRequest
{
    QString login; // for ldap
    Secret token; // for jwt
    std::map<QString, QString> headers; // for proxy
};
template<>
inline constexpr auto members<SignInTestRequest> = MemberList{
    sparse("login", &SignInTestRequest::login), sparse("token", &SignInTestRequest::token), sparse("headers", &SignInTestRequest::headers)};

/// Its response. For an OAuth provider, open `url` in a browser, and poll GET /api/admin/sign-in/tests/<id> until it has a report.
struct SignInTest
{
    QString id;
    QString url;
    std::optional<SignInReport> report;
};
template<>
inline constexpr auto members<SignInTest> =
    MemberList{sparse("id", &SignInTest::id), sparse("url", &SignInTest::url), member("report", &SignInTest::report)};

struct SignInMethod
{
    QString provider; // the section without "auth.", such as "github", "ldap", "proxy" or "jwt"
    QString name;
    bool isEnabled = false;
    bool isStored = false; // its settings come from the database
    bool isEditable = false; // by /api/v1/sso-settings
    UserText problem; // why an enabled method cannot be used; empty if it can
    QString callbackUrl; // empty unless it is an OAuth provider
};
template<>
inline constexpr auto members<SignInMethod> =
    MemberList{member("provider", &SignInMethod::provider),      member("name", &SignInMethod::name),
               member("isEnabled", &SignInMethod::isEnabled),    member("isStored", &SignInMethod::isStored),
               member("isEditable", &SignInMethod::isEditable),  member("problem", &SignInMethod::problem),
               member("callbackUrl", &SignInMethod::callbackUrl)};

/// A sign-in that was refused because another user has its login or e-mail address. POST /api/admin/sign-in/conflicts/:id/link links them,
/// and DELETE /api/admin/sign-in/conflicts/:id dismisses the conflict.
struct IdentityConflict
{
    qint64 id = 0;
    QString provider;
    QString subject;
    QString login;
    QString email;
    qint64 userId = 0;
    QString userLogin;
    bool userIsServerAdmin = false;
    qint64 time = 0; // epoch ms
};
template<>
inline constexpr auto members<IdentityConflict> = MemberList{member("id", &IdentityConflict::id),
                                                             member("provider", &IdentityConflict::provider),
                                                             member("subject", &IdentityConflict::subject),
                                                             member("login", &IdentityConflict::login),
                                                             member("email", &IdentityConflict::email),
                                                             member("userId", &IdentityConflict::userId),
                                                             member("userLogin", &IdentityConflict::userLogin),
                                                             member("userIsServerAdmin", &IdentityConflict::userIsServerAdmin),
                                                             member("time", &IdentityConflict::time)};

/// GET /api/admin/sign-in.
struct SignInOverview
{
    std::vector<SignInMethod> methods;
    std::vector<IdentityConflict> conflicts;
};
template<>
inline constexpr auto members<SignInOverview> =
    MemberList{member("methods", &SignInOverview::methods), member("conflicts", &SignInOverview::conflicts)};

struct SignInEndpoint
{
    QString address;
    UserText error; // empty if it is reachable
};
template<>
inline constexpr auto members<SignInEndpoint> =
    MemberList{member("address", &SignInEndpoint::address), member("error", &SignInEndpoint::error)};

struct SignInNodeConnectivity
{
    QString node;
    bool hasResponded = false; // if not, the connectivity is unknown
    std::vector<SignInEndpoint> endpoints;
};
template<>
inline constexpr auto members<SignInNodeConnectivity> =
    MemberList{member("node", &SignInNodeConnectivity::node), member("hasResponded", &SignInNodeConnectivity::hasResponded),
               member("endpoints", &SignInNodeConnectivity::endpoints)};

/// GET /api/admin/sign-in/providers/:provider/connectivity.
struct SignInConnectivity
{
    std::vector<SignInNodeConnectivity> nodes;
};
template<>
inline constexpr auto members<SignInConnectivity> = MemberList{member("nodes", &SignInConnectivity::nodes)};

} // namespace mdash
