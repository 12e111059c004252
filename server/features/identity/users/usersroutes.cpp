#include "features/identity/users/usersroutes.h"

#include "api/codec/bodyreader.h"
#include "features/identity/organisations/organisationsjson.h"
#include "features/identity/people/listrequest.h"
#include "features/identity/users/usersjson.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void UsersRoutes::declare(Router &router)
{
    const auto read = Access::to("users:read"), write = Access::to("users:write");
    const Effect changes = Effect::writes({"user", "id", "/api/users/:id"});
    router.add({Method::Get, "/api/users", read, 1_KiB, handler(this, &UsersRoutes::list)});
    router.add({Method::Get, "/api/users/search", read, 1_KiB, handler(this, &UsersRoutes::search)});
    router.add({Method::Get, "/api/users/lookup", read, 1_KiB, handler(this, &UsersRoutes::lookup)});
    router.add({Method::Get, "/api/users/:id", read, 1_KiB, handler(this, &UsersRoutes::get)});
    router.add({Method::Put, "/api/users/:id", write, changes, 16_KiB, handler(this, &UsersRoutes::update)});
    router.add({Method::Get, "/api/users/:id/orgs", read, 1_KiB, handler(this, &UsersRoutes::organisations)});
    router.add({Method::Post, "/api/users/:id/using/:orgId", write,
                changes.worded(userText("auditAction.switchedOrganisation", u"{actor} switched {name} to the organisation {related}"_s)),
                1_KiB, handler(this, &UsersRoutes::setActiveOrg)});
}

Result<UserProfile> profileOf(const Request &request)
{
    const auto document = request.json();
    if (!document)
        return tl::unexpected(document.error());
    BodyReader body(document->root());
    UserProfile profile{body.text("login"), body.text("email"), body.text("name"), body.text("theme")};
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return UsersService::checkedProfile(std::move(profile));
}

Result<Response> profileResponse(UsersService &users, const User &user)
{
    return users.unconfirmedFieldsOf(user).map([&](const QStringList &fields) { return Response::json(profileJson(user, fields)); });
}

Result<Response> UsersRoutes::list(const Request &request, const Principal &)
{
    return m_users.list(listFilterOf(request, Paging::of(request))).map([this](const ListPage<User> &found) {
        return Response::json(userHitsJson(found.rows, m_clock.now()));
    });
}

Result<Response> UsersRoutes::search(const Request &request, const Principal &)
{
    const Paging paging = Paging::of(request);
    return m_users.list(listFilterOf(request, paging)).map([&](const ListPage<User> &found) {
        return Response::json(userPageJson(found.rows, found.total, paging, m_clock.now()));
    });
}

Result<Response> UsersRoutes::lookup(const Request &request, const Principal &)
{
    return m_users.findByIdentifier(request.query("loginOrEmail").value_or(QString())).and_then([this](const User &user) {
        return profileResponse(m_users, user);
    });
}

Result<Response> UsersRoutes::get(const Request &request, const Principal &)
{
    return m_users.idOf(request.param("id")).and_then([this](UserId id) { return m_users.find(id); }).and_then([this](const User &user) {
        return profileResponse(m_users, user);
    });
}

Result<Response> UsersRoutes::update(const Request &request, const Principal &)
{
    const auto id = m_users.idOf(request.param("id"));
    const auto profile = profileOf(request);
    if (!id || !profile)
        return tl::unexpected(!id ? id.error() : profile.error());
    return m_users.setProfile(*id, *profile, NameAuthor::Administrator).map([] { return Response::message("User updated"); });
}

Result<Response> UsersRoutes::organisations(const Request &request, const Principal &)
{
    return m_users.idOf(request.param("id"))
        .and_then([this](UserId id) { return m_organisations.membershipsOf(id); })
        .map([](const std::vector<Membership> &found) { return Response::json(membershipsJson(found)); });
}

Result<Response> UsersRoutes::setActiveOrg(const Request &request, const Principal &)
{
    const auto id = m_users.idOf(request.param("id"));
    const auto orgId = request.idParam("orgId");
    if (!id || !orgId)
        return tl::unexpected(!id ? id.error() : orgId.error());
    return m_users.setActiveOrg(*id, OrgId{*orgId}).map([] { return Response::message("Active organization changed"); });
}

} // namespace mdash
