#include "features/identity/sessions/sessioncookies.h"

#include "base/utf8.h"
#include "platform/http/request.h"

#include <QHostAddress>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The node's own connection says nothing, because a proxy may end TLS without adding a header. The browser knows best, then a trusted
/// proxy. Browsers accept a Secure cookie from their own machine also over HTTP.
bool dropsSecureCookies(const Request &request)
{
    const QUrl origin(fromUtf8(request.header("origin")));
    if (origin.host().isEmpty())
        return !request.isSecure && request.hasHeader("x-forwarded-proto");
    const bool isLocal =
        origin.host() == "localhost"_L1 || origin.host().endsWith(".localhost"_L1) || QHostAddress(origin.host()).isLoopback();
    return origin.scheme() == "http"_L1 && !isLocal;
}

} // namespace

SessionCookies::SessionCookies(CookieOptions options)
    : m_options(std::move(options)), m_name(m_options.hasHostPrefix ? "__Host-" + m_options.name : m_options.name)
{
}

std::string_view SessionCookies::read(const Request &request) const
{
    return request.cookie(m_name);
}

Result<void> SessionCookies::checkDeliverable(const Request &request) const
{
    if (!m_options.isSecure || !dropsSecureCookies(request))
        return {};
    return fail(
        ErrorCode::InvalidInput,
        userText(
            "signIn.cookieNeedsHttps",
            u"Signing in needs HTTPS, because [server] root_url starts with https or [security] cookie_secure is true. Open the https address. If you did, correct the load balancer's X-Forwarded-Proto header."_s),
        u"login.needsHttps"_s);
}

std::vector<std::string> SessionCookies::write(const IssuedToken &token) const
{
    return {cookie(m_name, token.token, m_options.maxAge, true),
            cookie(m_name + "_expiry", std::to_string(token.nextRotation), m_options.maxAge, false)};
}

std::vector<std::string> SessionCookies::clear() const
{
    return {cookie(m_name, "", std::chrono::seconds{0}, true), cookie(m_name + "_expiry", "", std::chrono::seconds{0}, false)};
}

bool SessionCookies::wasRepeated(const Request &request) const
{
    return !request.cookie(m_name + "_again").empty();
}

std::string SessionCookies::markRepeated() const
{
    return cookie(m_name + "_again", "1", std::chrono::seconds{10}, true);
}

std::string SessionCookies::cookie(const std::string &name, const std::string &value, std::chrono::seconds maxAge, bool httpOnly) const
{
    std::string text = name + '=' + value + "; Path=" + m_options.path + "; Max-Age=" + std::to_string(maxAge.count());
    if (httpOnly)
        text += "; HttpOnly";
    if (m_options.isSecure)
        text += "; Secure";
    if (!m_options.sameSite.empty())
        text += "; SameSite=" + m_options.sameSite;
    return text;
}

} // namespace mdash
