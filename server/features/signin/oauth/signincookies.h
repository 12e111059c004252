#pragma once

#include "features/identity/sessions/sessioncookies.h"
#include "features/signin/oauth/openid.h"
#include "platform/http/request.h"
#include "platform/http/response.h"

namespace mdash {

/// An OAuth sign-in between its start and its callback.
struct OAuthAttempt
{
    QString provider, state;
    std::string returnPath;
    QString testId; // empty for a real sign-in
    TimePoint expiresAt;
};

/// The encrypted cookies that carry a sign-in from one request to the next, so that any node can continue it. Immutable, thread-safe.
class SignInCookies
{
public:
    SignInCookies(const Secret &secretKey, CookieOptions sessionCookie, std::chrono::seconds lifetime);

    /// How long an attempt is valid.
    [[nodiscard]] std::chrono::seconds lifetime() const { return m_lifetime; }
    /// The path of the root URL, with its trailing slash.
    [[nodiscard]] std::string home() const { return m_options.path == "/" ? "/" : m_options.path + '/'; }

    /// Each attempt has its own cookie, so that several tabs can sign in at once. The oldest are removed if they grow too large together.
    void setAttempt(Response &response, const Request &request, const OAuthAttempt &attempt) const;
    [[nodiscard]] std::optional<OAuthAttempt> attempt(const Request &request, const QString &provider, const QString &state) const;
    void clearAttempt(Response &response, const OAuthAttempt &attempt) const;
    /// Derives the PKCE verifier and the nonce from the state, with the secret key.
    [[nodiscard]] AuthorizationRequest secretsOf(const OAuthAttempt &attempt) const;

    /// The notice is shown once on the sign-in page, and suspends auto login until then. Its text is empty after signing out.
    void setNotice(Response &response, const UserText &text) const;
    [[nodiscard]] std::optional<UserText> notice(const Request &request) const;
    void clearNotice(Response &response) const;

    /// The page that the user first asked for, or the home page. It is always below the root URL.
    [[nodiscard]] std::string returnPath(const Request &request) const;
    /// The query, with its question mark, that passes @p path on. Empty for the home page.
    [[nodiscard]] std::string returnQuery(const std::string &path) const;
    /// Sends a user who has just signed in to @p path.
    [[nodiscard]] Response continueTo(const std::string &path, const std::vector<std::string> &sessionCookies) const;

private:
    void set(Response &response, const std::string &name, const std::string &json) const;
    [[nodiscard]] std::optional<JsonDocument> get(const Request &request, const std::string &name) const;

    const Secret m_key;
    const CookieOptions m_options;
    const std::chrono::seconds m_lifetime;
};

} // namespace mdash
