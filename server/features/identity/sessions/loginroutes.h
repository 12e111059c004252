#pragma once

#include "features/identity/sessions/externalsignin.h"
#include "features/identity/sessions/passwordcheck.h"
#include "features/identity/sessions/sessioncookies.h"
#include "features/identity/sessions/sessionsservice.h"
#include "features/identity/sessions/signincodesstore.h"
#include "platform/crypto/passwordhasher.h"
#include "platform/http/router.h"
#include "platform/work/workers.h"

namespace mdash {

class UsersStore;

/// Signing in and out. One per worker.
class LoginRoutes
{
public:
    /// @p subUrl is the path of root_url without its last slash.
    LoginRoutes(PasswordCheck &passwords, SignInCodesStore &codes, SessionsService &sessions, UsersStore &users, PasswordHasher &hasher,
                const SessionCookies &cookies, std::string subUrl, Worker &worker)
        : m_passwords(passwords), m_codes(codes), m_sessions(sessions), m_users(users), m_hasher(hasher), m_cookies(cookies),
          m_subUrl(std::move(subUrl)), m_worker(worker)
    {
    }
    void declare(Router &router);
    void use(ExternalSignIn &external) { m_external = &external; }

    using CodeOwner = Result<std::optional<SignInCodesStore::Owner>>;
    /// Set on the working copy, where it replaces passwords and SignInCodesStore::use().
    std::function<QFuture<CodeOwner>(const Secret &code)> useOutageCode;

private:
    /// What the token of a new session is kept in: a cookie, or the memory of a program that sends it by header.
    enum class Keeper { Cookie, Program };
    struct SignIn;
    Reply signIn(const Request &request, Keeper keeper);
    Reply signInWithCode(const Secret &code, const Request &request, Keeper keeper);
    void proceed(const std::shared_ptr<SignIn> &signIn);
    Result<Response> answer(const PasswordCheck::Outcome &outcome, const SignIn &signIn);
    Result<Response> begin(const Identity &who, const Request &request, Keeper keeper, const QString &grantUid = {});
    Result<Response> beginWithCookie(const Identity &who, const Request &request, const QString &grantUid);
    void hashAnew(UserId userId, const QString &old, const Secret &password);
    Result<Response> signOut(const Request &request, const Principal &caller);
    Result<Response> endSession(const Request &request, const Principal &caller);
    Result<Response> ping(const Request &request, const Principal &caller);

    PasswordCheck &m_passwords;
    SignInCodesStore &m_codes;
    SessionsService &m_sessions;
    UsersStore &m_users;
    PasswordHasher &m_hasher;
    const SessionCookies &m_cookies;
    std::string m_subUrl;
    Worker &m_worker;
    ExternalSignIn *m_external = &ExternalSignIn::none();
};

/// Whether @p target is a path of our own: one slash in front, no second one, no backslash, no control character.
[[nodiscard]] bool isOwnPath(std::string_view target);

} // namespace mdash
