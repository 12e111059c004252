#include "features/identity/invitations/onboardingroutes.h"

#include "api/codec/bodyreader.h"
#include "api/codec/describedjson.h"
#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void OnboardingRoutes::declare(Router &router)
{
    router.add({Method::Get, "/api/org/onboarding", Access::to("org.users:add"), 1_KiB, handler(this, &OnboardingRoutes::status)});
    router.add({Method::Post, "/api/admin/users/:id/invite", Access::to("users.password:write"),
                Effect::command("user", "id").worded(userText("auditAction.invited", u"{actor} invited {name}"_s)), 1_KiB,
                handler(this, &OnboardingRoutes::invite)});
}

Result<Response> OnboardingRoutes::status(const Request &, const Principal &caller)
{
    return m_onboarding.status(caller).map([](const OnboardingStatus &found) { return Response::json(jsonOf(found)); });
}

Reply OnboardingRoutes::invite(const Request &request, const Principal &caller)
{
    const auto document = TRY(request.json());
    BodyReader body(document.root());
    const QString email = body.text("email");
    TRY(body.done());
    const UserId id = TRY(m_users.idOf(request.param("id")));
    const User user = TRY(m_users.find(id));
    const auto link = TRY(m_onboarding.prepare(user, email));
    if (!link)
        return Result<Response>(Response::message("User is already invited"));
    const auto finish = [this, user, mailed = *link, author = caller.userId](const Result<void> &sent) -> Result<Response> {
        if (!sent)
            return fail(ErrorCode::BadGateway,
                        userText("onboarding.notSent", u"The account exists, but its invitation was not sent: %1"_s, sent.error().detail),
                        u"invitation.notSent"_s);
        TRY(m_onboarding.noteMailed(user, mailed, author));
        return Response::message("Sent invite to " + user.email.toStdString());
    };
    return continueOn(m_worker, m_mails.inviteUser(user, caller.name.isEmpty() ? caller.login : caller.name, link->url), finish);
}

} // namespace mdash
