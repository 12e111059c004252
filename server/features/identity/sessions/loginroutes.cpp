#include "features/identity/sessions/loginroutes.h"

#include "api/codec/bodyreader.h"
#include "features/identity/people/usersstore.h"
#include "features/identity/sessions/sessionauthenticator.h"
#include "platform/http/uri.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> badLogin()
{
    return fail(ErrorCode::Unauthenticated, userText("auth.invalidCredentials", u"Invalid username or password"_s), u"login.invalid"_s);
}

/// Where the sign-in page was come from, if that is a place of ours.
std::string targetOf(const Request &request)
{
    const std::string target = decodeQueryComponent(request.cookie("redirect_to"));
    return isOwnPath(target) ? target : std::string();
}

Response answerWithCode(const Secret &code)
{
    return Response::json(jsonBody([&](JsonWriter &json) { json.beginObject().member("code", code.reveal().toStdString()).endObject(); }));
}

} // namespace

bool isOwnPath(std::string_view target)
{
    return target.starts_with('/') && !target.starts_with("//") && target.size() < 2'048
        && std::ranges::none_of(target, [](char c) { return c == '\\' || static_cast<unsigned char>(c) < 0x20 || c == 0x7f; });
}

struct LoginRoutes::SignIn
{
    void finish(const Result<Response> &result)
    {
        promise.addResult(result);
        promise.finish();
    }

    QString user;
    Secret password;
    Request request;
    Keeper keeper = Keeper::Cookie;
    QPromise<Result<Response>> promise{};
    VerifiedPasswords::Instant start = std::chrono::steady_clock::now();
};

void LoginRoutes::declare(Router &router)
{
    const Effect signsIn = Effect::writes({.kind = "session", .recording = AuditedObject::Recording::SignIn})
                               .evenIfReadOnly()
                               .worded(userText("auditAction.signedIn", u"{actor} signed in"_s))
                               .wordedAttempt(userText("auditAction.triedSignIn", u"{actor} tried to sign in"_s));
    const Effect signsOut = Effect::writes({.kind = "session", .recording = AuditedObject::Recording::SignOut}).evenIfReadOnly();
    for (const auto &[path, keeper] : {std::pair("/login", Keeper::Cookie), std::pair("/api/login/console", Keeper::Program)}) {
        router.add({Method::Post, path, Access::everyone(), signsIn, 16_KiB,
                    [this, keeper = keeper](const Request &request, const Principal &) { return signIn(request, keeper); }},
                   OnCopy::OwnSession);
    }
    router.add({Method::Post, "/api/login/console/logout", Access::user(),
                signsOut.worded(userText("auditAction.signedOut", u"{actor} signed out"_s)), 1_KiB,
                handler(this, &LoginRoutes::endSession)},
               OnCopy::OwnSession);
    router.add({Method::Post, "/api/login/code", Access::user(),
                Effect::writes({"session"}).worded(userText("auditAction.createdSignInCode", u"{actor} created a one-time sign-in code"_s)),
                1_KiB, [this](const Request &, const Principal &caller) -> Reply {
                    return m_codes.create(caller.userId, caller.sessionId).map(answerWithCode);
                }});
    router.add({Method::Get, "/logout", Access::everyone(), signsOut.worded(userText("auditAction.signedOut", u"{actor} signed out"_s)),
                1_KiB, handler(this, &LoginRoutes::signOut)},
               OnCopy::OwnSession);
    router.add({Method::Get, "/api/login/ping", Access::signedIn(), 1_KiB, handler(this, &LoginRoutes::ping)});
}

Reply LoginRoutes::signIn(const Request &request, Keeper keeper)
{
    const Result<Response> bad = fail(ErrorCode::InvalidInput, userText("auth.badLoginData", u"bad login data"_s));
    const auto document = request.json();
    if (!document)
        return bad;
    BodyReader body(document->root());
    const QString user = body.text("user");
    const Secret password = body.secret("password"), code = body.secret("code");
    if (!body.done())
        return bad;
    if (const auto deliverable = m_cookies.checkDeliverable(request); !deliverable && keeper == Keeper::Cookie)
        return Result<Response>(tl::unexpected(deliverable.error()));
    if (user.isEmpty() && password.isEmpty() && !code.isEmpty())
        return signInWithCode(code, request, keeper);
    if (useOutageCode)
        return fail(
            ErrorCode::Unavailable,
            userText(
                "auth.onlyCodeInOutage",
                u"Passwords do not work while the database is unavailable. Run \"metrics-dashboard-server admin sign-in-code\" on a node. Enter that one-time code in the console, or open %1/login?code=CODE in a browser."_s,
                QString::fromStdString(m_subUrl)),
            u"login.needsCode"_s);
    if (!m_external->allowsForm())
        return fail(ErrorCode::InvalidInput,
                    userText("auth.formDisabled", u"Signing in with a password is disabled. Use single sign-on."_s),
                    u"login.formDisabled"_s);
    if (user.trimmed().isEmpty() || password.isEmpty())
        return bad;
    auto signIn = std::make_shared<SignIn>(SignIn{user, password, request, keeper});
    signIn->promise.start();
    proceed(signIn);
    return signIn->promise.future();
}

Reply LoginRoutes::signInWithCode(const Secret &code, const Request &request, Keeper keeper)
{
    const auto admit = [this, request, keeper](const CodeOwner &owner) {
        return owner.and_then([&](const std::optional<SignInCodesStore::Owner> &who) {
            return who ? begin(*who, request, keeper, who->grantUid)
                       : fail(ErrorCode::Unauthenticated, userText("auth.invalidSignInCode", u"Invalid or expired sign-in code"_s),
                              u"login.code"_s);
        });
    };
    if (useOutageCode)
        return continueOn(m_worker, useOutageCode(code), admit);
    return admit(m_codes.use(code));
}

/// Looks again after each hash: another node may have replaced the one that was verified meanwhile. Each hash is a try that
/// the throttle counts, so this ends.
void LoginRoutes::proceed(const std::shared_ptr<SignIn> &signIn)
{
    const auto outcome = m_passwords.check(signIn->user, signIn->password, OrgId{}, signIn->request.clientAddress, signIn->start);
    if (outcome && outcome->wait) {
        continueOn(m_worker, *outcome->wait, [this, signIn](const Result<void> &done) {
            if (done)
                proceed(signIn);
            else
                signIn->finish(tl::unexpected(done.error()));
            return done;
        });
        return;
    }
    signIn->finish(outcome.and_then([&](const PasswordCheck::Outcome &known) { return answer(known, *signIn); }));
}

Result<Response> LoginRoutes::answer(const PasswordCheck::Outcome &outcome, const SignIn &signIn)
{
    if (!outcome.credentials)
        return badLogin();
    const UserId userId = outcome.credentials->identity.userId;
    auto response = begin(outcome.credentials->identity, signIn.request, signIn.keeper);
    if (response && outcome.outdated)
        hashAnew(userId, *outcome.credentials->passwordHash, signIn.password);
    return response;
}

Result<Response> LoginRoutes::begin(const Identity &who, const Request &request, Keeper keeper, const QString &grantUid)
{
    if (keeper == Keeper::Cookie)
        return beginWithCookie(who, request, grantUid);
    return m_sessions.beginBearer(who.userId, traitsOf(request), grantUid).map([&](const BearerToken &made) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("token", made.token).member("expiresAt", made.expiresAt).member("user", who.login).endObject();
        }));
    });
}

Result<Response> LoginRoutes::beginWithCookie(const Identity &who, const Request &request, const QString &grantUid)
{
    const auto token = m_sessions.begin(who.userId, traitsOf(request), grantUid);
    if (!token)
        return tl::unexpected(token.error());
    const std::string target = targetOf(request);
    Response response = Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("message", "Logged in").member("user", who.login);
        if (!target.empty())
            json.member("redirectUrl", target);
        json.endObject();
    }));
    for (std::string &cookie : m_cookies.write(*token))
        response.header("Set-Cookie", std::move(cookie));
    if (request.hasHeader("cookie") && !request.cookie("redirect_to").empty())
        response.header("Set-Cookie", "redirect_to=; Path=" + (m_subUrl.empty() ? "/" : m_subUrl) + "; Max-Age=0; HttpOnly; SameSite=Lax");
    return response;
}

void LoginRoutes::hashAnew(UserId userId, const QString &old, const Secret &password)
{
    continueOn(m_worker, m_hasher.hash(password), [this, userId, old](const Result<QString> &hash) {
        return hash.and_then([&](const QString &phc) { return m_users.replacePasswordHash(userId, old, phc); });
    });
}

Result<Response> LoginRoutes::signOut(const Request &request, const Principal &caller)
{
    Response response = Response::redirect(m_subUrl + "/login");
    if (request.header("sec-fetch-dest") == "image" || request.header("sec-fetch-site") == "cross-site")
        return response; // neither another site nor a picture in a text panel ends our sessions
    if (const auto ended = m_sessions.signOut(m_cookies.read(request)); !ended)
        return tl::unexpected(ended.error());
    response = m_external->afterSignOut(caller.sessionId, std::move(response));
    for (std::string &cookie : m_cookies.clear())
        response.header("Set-Cookie", std::move(cookie));
    return response;
}

Result<Response> LoginRoutes::endSession(const Request &, const Principal &caller)
{
    return m_sessions.revoke(caller.userId, caller.sessionId).map([] { return Response::message("Logged out"); });
}

Result<Response> LoginRoutes::ping(const Request &, const Principal &)
{
    return Response::message("Logged in");
}

} // namespace mdash
