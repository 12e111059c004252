#include "features/identity/quotas/quotasroutes.h"

#include "api/codec/bodyreader.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Whom the path names: an organisation, a user, or the caller's own.
Result<QuotaOwner> ownerOf(const Request &request, const Principal &caller)
{
    if (!request.param("orgId").isEmpty())
        return request.idParam("orgId").map([](qint64 id) { return QuotaOwner{OrgId{id}, {}}; });
    if (!request.param("id").isEmpty())
        return request.idParam("id").map([](qint64 id) { return QuotaOwner{{}, UserId{id}}; });
    return request.path.starts_with("/api/user/") ? QuotaOwner{{}, caller.userId} : QuotaOwner{caller.orgId, {}};
}

} // namespace

void QuotasRoutes::declare(Router &router)
{
    const auto read = handler(this, &QuotasRoutes::list), write = handler(this, &QuotasRoutes::setLimit);
    router.add({Method::Get, "/api/org/quotas", Access::to("orgs.quotas:read"), 0, read});
    router.add({Method::Get, "/api/user/quotas", Access::user(), 0, read});
    router.add({Method::Get, "/api/orgs/:orgId/quotas", Access::serverAdmin(), 0, read});
    router.add({Method::Put, "/api/orgs/:orgId/quotas/:target", Access::serverAdmin(),
                Effect::writes({"organisation", "orgId", "/api/orgs/:orgId/quotas"})
                    .worded(userText("auditAction.changedQuota", u"{actor} changed a quota for {object}"_s)),
                1_KiB, write});
    router.add({Method::Get, "/api/admin/users/:id/quotas", Access::to("users.quotas:read"), 0, read});
    router.add({Method::Put, "/api/admin/users/:id/quotas/:target", Access::to("users.quotas:write"),
                Effect::writes({"user", "id", "/api/admin/users/:id/quotas"})
                    .worded(userText("auditAction.changedQuota", u"{actor} changed a quota for {object}"_s)),
                1_KiB, write});
}

Result<Response> QuotasRoutes::list(const Request &request, const Principal &caller)
{
    const auto owner = ownerOf(request, caller);
    if (!owner)
        return tl::unexpected(owner.error());
    return m_quotas.of(*owner).map([&](const std::vector<Quota> &quotas) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const Quota &quota : quotas) {
                json.beginObject();
                if (owner->orgId.isSet())
                    json.member("org_id", owner->orgId.value);
                else
                    json.member("user_id", owner->userId.value);
                json.member("target", quota.target).member("limit", quota.limit).member("used", quota.used).endObject();
            }
            json.endArray();
        }));
    });
}

Result<Response> QuotasRoutes::setLimit(const Request &request, const Principal &caller)
{
    const auto owner = ownerOf(request, caller);
    const auto document = request.json();
    if (!owner || !document)
        return tl::unexpected(!owner ? owner.error() : document.error());
    BodyReader body(document->root());
    const qint64 limit = body.integer("limit");
    if (limit < -1)
        body.refuse("limit", userText("expected.quotaLimit", u"a whole number of 0 or more, or -1 for no limit"_s));
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return m_quotas.setLimit(*owner, request.param("target"), limit).map([] { return Response::message("Organization quota updated"); });
}

} // namespace mdash
