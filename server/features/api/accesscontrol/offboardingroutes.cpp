#include "features/api/accesscontrol/offboardingroutes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void OffboardingRoutes::declare(Router &router)
{
    using enum OffboardingService::Action;
    const Access write = Access::to("org.users:write");
    const Effect effect = Effect::command("user", "id");
    router.add({Method::Get, "/api/users/:id/offboarding", Access::to("org.users:read"), 0, handler(this, &OffboardingRoutes::view)});
    router.add({Method::Post, "/api/users/:id/offboarding/revoke", write,
                effect.worded(userText("auditAction.revokedItem", u"{actor} revoked an item of {name}"_s)), 1_KiB,
                std::bind_front(&OffboardingRoutes::change, this, Revoke)});
    router.add({Method::Post, "/api/users/:id/offboarding/transfer", write,
                effect.worded(userText("auditAction.transferredItem", u"{actor} transferred an item of {name}"_s)), 1_KiB,
                std::bind_front(&OffboardingRoutes::change, this, Transfer)});
}

Result<Response> OffboardingRoutes::view(const Request &request, const Principal &caller)
{
    const qint64 id = TRY(request.idParam("id"));
    const Offboarding found = TRY(m_service.of(caller, UserId{id}));
    return Response::json(jsonOf(found));
}

Result<Response> OffboardingRoutes::change(OffboardingService::Action action, const Request &request, const Principal &caller)
{
    const qint64 id = TRY(request.idParam("id"));
    const auto document = TRY(request.json());
    const OffboardingRequest wanted = TRY(readBody<OffboardingRequest>(document.root()));
    TRY(m_service.change(caller, UserId{id}, wanted, action));
    return Response::message(action == OffboardingService::Action::Revoke ? "Item revoked" : "Item transferred");
}

} // namespace mdash
