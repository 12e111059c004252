#include "features/identity/passwordresets/passwordresetsroutes.h"

#include "api/codec/bodyreader.h"
#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void PasswordResetsRoutes::declare(Router &router)
{
    router.add({Method::Post, "/api/user/password/send-reset-email", Access::everyone(), Effect::writesUnrecorded(), 16_KiB,
                handler(this, &PasswordResetsRoutes::send)});
    router.add({Method::Post, "/api/user/password/check-code", Access::everyone(), Effect::reads(), 1_KiB,
                handler(this, &PasswordResetsRoutes::checkCode)});
    router.add({Method::Post, "/api/user/password/reset", Access::everyone(),
                Effect::writes({"user", "id"})
                    .worded(userText("auditAction.passwordResetMailedLink", u"A password was reset with an e-mailed link"_s)),
                16_KiB, [this](const Request &request, const Principal &caller) { return reset(request, caller); }});
}

/// The same for everybody: whether there is such a user is looked up behind the answer.
Result<Response> PasswordResetsRoutes::send(const Request &request, const Principal &)
{
    const auto document = request.json();
    if (!document)
        return tl::unexpected(document.error());
    BodyReader body(document->root());
    const QString who = body.requiredText("userOrEmail");
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return m_resets.admit(who, request.clientAddress).map([&] {
        m_worker.post([this, who] { m_resets.send(who); });
        return Response::message("Email sent");
    });
}

Result<Response> PasswordResetsRoutes::checkCode(const Request &request, const Principal &)
{
    const auto document = TRY(request.json());
    TRY(m_resets.check(document.root().member("code").text()));
    return Response::message("The code is valid");
}

Reply PasswordResetsRoutes::reset(const Request &request, const Principal &)
{
    const auto refused = [](const Error &error) { return Result<Response>(tl::unexpected(error)); };
    const auto document = request.json();
    if (!document)
        return refused(document.error());
    BodyReader body(document->root());
    const QString code = body.text("code");
    const Secret password = body.secret("newPassword"), again = body.secret("confirmPassword");
    if (const auto readable = body.done(); !readable)
        return refused(readable.error());
    if (const auto serves = m_resets.check(code); !serves)
        return refused(serves.error());
    if (password.reveal() != again.reveal())
        return refused({ErrorCode::InvalidInput, userText("users.passwordMismatch", u"Passwords do not match"_s), {}, {}});
    TRY(m_resets.checkPassword(password));
    return continueOn(m_worker, m_hasher.hash(password), [this, code](const Result<QString> &hash) -> Result<Response> {
        return hash.and_then([&](const QString &phc) { return m_resets.reset(code, phc); }).map([] {
            return Response::message("User password changed");
        });
    });
}

} // namespace mdash
