#include "features/identity/users/adminusersroutes.h"

#include "api/codec/bodyreader.h"
#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Reply refused(Error error)
{
    return Result<Response>(tl::unexpected(std::move(error)));
}

} // namespace

void AdminUsersRoutes::declare(Router &router)
{
    const auto later = [this](Reply (AdminUsersRoutes::*call)(const Request &, const Principal &)) -> Handler {
        return [this, call](const Request &request, const Principal &caller) { return (this->*call)(request, caller); };
    };
    const std::string users = "/api/admin/users";
    const Effect changes = Effect::writes({"user", "id", "/api/users/:id"});
    router.add({Method::Post, users, Access::to("users:create"), changes, 16_KiB, later(&AdminUsersRoutes::create), WithoutDatabase::Fails,
                "user"});
    router.add({Method::Put, users + "/:id/password", Access::to("users.password:write"),
                changes.worded(userText("auditAction.setNewPassword", u"{actor} set a new password for {name}"_s)), 16_KiB,
                later(&AdminUsersRoutes::setPassword)});
    router.add(
        {Method::Put, users + "/:id/permissions", Access::to("users.permissions:write"),
         changes
             .worded(userText("auditAction.madeServerAdministrator", u"{actor} made {name} a server administrator"_s), "isGrafanaAdmin",
                     "true")
             .worded(userText("auditAction.removedServerAdministratorRole", u"{actor} removed the server administrator role from {name}"_s),
                     "isGrafanaAdmin", "false"),
         16_KiB, handler(this, &AdminUsersRoutes::setAdmin)});
    router.add({Method::Post, users + "/:id/disable", Access::to("users:disable"),
                changes.worded(userText("auditAction.disabled", u"{actor} disabled {object}"_s)), 1_KiB,
                handler(this, &AdminUsersRoutes::disable)});
    router.add({Method::Post, users + "/:id/enable", Access::to("users:enable"),
                changes.worded(userText("auditAction.enabled", u"{actor} enabled {object}"_s)), 1_KiB,
                handler(this, &AdminUsersRoutes::enable)});
    router.add({Method::Delete, users + "/:id", Access::to("users:delete"), changes, 1_KiB, handler(this, &AdminUsersRoutes::remove)});
}

Reply AdminUsersRoutes::create(const Request &request, const Principal &)
{
    const auto document = request.json();
    if (!document)
        return refused(document.error());
    BodyReader body(document->root());
    const auto profile = UsersService::checkedProfile({body.text("login"), body.text("email"), body.text("name"), QString()});
    const Secret password = body.secret("password");
    const OrgId orgId{body.integer("orgId")};
    const bool isWithoutPassword = body.boolean("withoutPassword") && password.isEmpty();
    if (const auto readable = body.done(); !readable)
        return refused(readable.error());
    if (!profile)
        return refused(profile.error());
    const auto store = [this, profile = *profile, orgId](const Result<QString> &hash) -> Result<Response> {
        return hash.and_then([&](const QString &phc) { return m_users.create(profile, phc, orgId); }).map([](const User &made) {
            return Response::json(jsonBody([&](JsonWriter &json) {
                json.beginObject().member("id", made.id.value).member("uid", made.uid).member("message", "User created").endObject();
            }));
        });
    };
    if (isWithoutPassword)
        return store(QString());
    if (const auto good = m_users.checkPassword(password, userText("users.passwordMissing", u"Password is missing or too short"_s)); !good)
        return refused(good.error());
    return continueOn(m_worker, m_hasher.hash(password), store);
}

Reply AdminUsersRoutes::setPassword(const Request &request, const Principal &caller)
{
    const auto id = m_users.idOf(request.param("id"));
    const auto document = request.json();
    if (!id || !document)
        return refused(!id ? id.error() : document.error());
    BodyReader body(document->root());
    const Secret password = body.secret("password");
    if (const auto readable = body.done(); !readable)
        return refused(readable.error());
    if (const auto good = m_users.checkPassword(password, userText("users.newPasswordTooShort", u"New password too short"_s)); !good)
        return refused(good.error());
    TRY(requirePasswordResets(*m_policy.get(), ErrorCode::Forbidden));
    const SessionId kept = caller.userId == *id ? caller.sessionId : SessionId{};
    return continueOn(m_worker, m_hasher.hash(password), [this, id = *id, kept](const Result<QString> &hash) -> Result<Response> {
        return hash.and_then([&](const QString &phc) { return m_users.setPassword(id, phc, kept); }).map([] {
            return Response::message("User password updated");
        });
    });
}

Result<Response> AdminUsersRoutes::setAdmin(const Request &request, const Principal &)
{
    const auto id = m_users.idOf(request.param("id"));
    const auto document = request.json();
    if (!id || !document)
        return tl::unexpected(!id ? id.error() : document.error());
    BodyReader body(document->root());
    const bool isAdmin = body.boolean("isGrafanaAdmin");
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return m_users.setAdmin(*id, isAdmin).map([] { return Response::message("User permissions updated"); });
}

Result<Response> AdminUsersRoutes::disable(const Request &request, const Principal &)
{
    return m_users.idOf(request.param("id")).and_then([this](UserId id) { return m_users.setDisabled(id, true); }).map([] {
        return Response::message("User disabled");
    });
}

Result<Response> AdminUsersRoutes::enable(const Request &request, const Principal &)
{
    return m_users.idOf(request.param("id")).and_then([this](UserId id) { return m_users.setDisabled(id, false); }).map([] {
        return Response::message("User enabled");
    });
}

Result<Response> AdminUsersRoutes::remove(const Request &request, const Principal &)
{
    return m_users.idOf(request.param("id")).and_then([this](UserId id) { return m_users.remove(id); }).map([] {
        return Response::message("User deleted");
    });
}

} // namespace mdash
