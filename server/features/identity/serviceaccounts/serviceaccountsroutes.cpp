#include "features/identity/serviceaccounts/serviceaccountsroutes.h"

#include "api/codec/bodyreader.h"
#include "features/identity/serviceaccounts/serviceaccountsjson.h"
#include "platform/http/paging.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<std::optional<OrgRole>> roleIn(BodyReader &body)
{
    const auto name = body.optionalText("role");
    if (!name || name->isEmpty())
        return std::nullopt;
    const auto role = parseRole(*name);
    if (!role)
        return fail(ErrorCode::InvalidInput, userText("serviceAccounts.invalidRole", u"invalid role specified"_s));
    return role;
}

} // namespace

void ServiceAccountsRoutes::declare(Router &router)
{
    const std::string accounts = "/api/serviceaccounts";
    const Effect changes = Effect::writes({"service-account", "id", accounts + "/:id"});
    router.add({Method::Get, accounts + "/search", Access::to("serviceaccounts:read"), 1_KiB, handler(this, &ServiceAccountsRoutes::search)});
    router.add(
        {Method::Post, accounts, Access::to("serviceaccounts:create"), changes, 16_KiB, handler(this, &ServiceAccountsRoutes::create)});
    router.add({Method::Get, accounts + "/:id", Access::to("serviceaccounts:read"), 1_KiB, handler(this, &ServiceAccountsRoutes::get)});
    router.add({Method::Patch, accounts + "/:id", Access::to("serviceaccounts:write"), changes.wideningAccess(), 16_KiB,
                handler(this, &ServiceAccountsRoutes::change)});
    router.add({Method::Delete, accounts + "/:id", Access::to("serviceaccounts:delete"), changes, 1_KiB,
                handler(this, &ServiceAccountsRoutes::remove)});
}

Result<Response> ServiceAccountsRoutes::search(const Request &request, const Principal &caller)
{
    const Paging paging = Paging::of(request);
    ServiceAccountsStore::Filter filter{request.query("query").value_or(QString()), request.queryBoolean("disabled"),
                                        request.queryBoolean("expiredTokens"), paging.offset(), paging.perPage};
    return m_accounts.list(caller, filter).map([&](const ServiceAccountsService::Page &found) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("totalCount", found.total).key("serviceAccounts").beginArray();
            for (const ServiceAccount &account : found.rows)
                writeServiceAccount(json, account, nullptr);
            json.endArray().member("page", paging.page).member("perPage", paging.perPage).endObject();
        }));
    });
}

Result<Response> ServiceAccountsRoutes::create(const Request &request, const Principal &caller)
{
    const auto document = request.json();
    if (!document)
        return badAccountRequest(document.error());
    BodyReader body(document->root());
    const QString name = body.requiredText("name");
    const bool isDisabled = body.boolean("isDisabled");
    const auto role = roleIn(body);
    if (const auto readable = body.done(); !readable)
        return badAccountRequest(readable.error());
    if (!role)
        return tl::unexpected(role.error());
    return m_accounts.create(caller, name, role->value_or(OrgRole::Viewer), isDisabled)
        .and_then([this](const ServiceAccount &made) { return profile(made); })
        .map([](std::string json) { return Response::json(std::move(json), 201); });
}

Result<std::string> ServiceAccountsRoutes::profile(const ServiceAccount &account)
{
    return m_accounts.teamsOf(account).map([&](const QStringList &teams) { return serviceAccountJson(account, teams); });
}

Result<Response> ServiceAccountsRoutes::get(const Request &request, const Principal &caller)
{
    return m_accounts.idOf(caller.orgId, request.param("id"))
        .and_then([&](UserId id) { return m_accounts.find(caller, id, u"serviceaccounts:read"_s); })
        .and_then([this](const ServiceAccount &account) { return profile(account); })
        .map([](std::string json) { return Response::json(std::move(json)); });
}

Result<Response> ServiceAccountsRoutes::change(const Request &request, const Principal &caller)
{
    const auto id = m_accounts.idOf(caller.orgId, request.param("id"));
    const auto document = request.json();
    if (!id)
        return tl::unexpected(id.error());
    if (!document)
        return badAccountRequest(document.error());
    BodyReader body(document->root());
    ServiceAccountChange change{body.optionalText("name"), std::nullopt, body.optionalBoolean("isDisabled")};
    const auto role = roleIn(body);
    if (const auto readable = body.done(); !readable)
        return badAccountRequest(readable.error());
    if (!role)
        return tl::unexpected(role.error());
    change.role = *role;
    const auto changed = m_accounts.change(caller, *id, change);
    if (!changed)
        return tl::unexpected(changed.error());
    return profile(*changed).map([&](const std::string &profileText) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("message", "Service account updated").member("id", changed->id.value);
            json.member("name", changed->name).rawMember("serviceaccount", profileText).endObject();
        }));
    });
}

Result<Response> ServiceAccountsRoutes::remove(const Request &request, const Principal &caller)
{
    return m_accounts.idOf(caller.orgId, request.param("id")).and_then([&](UserId id) { return m_accounts.remove(caller, id); }).map([] {
        return Response::message("Service account deleted");
    });
}

} // namespace mdash
