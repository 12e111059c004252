#include "features/signin/oauth/signincookies.h"

#include "base/epochtime.h"
#include "base/usertextjson.h"
#include "base/utf8.h"
#include "features/identity/sessions/loginroutes.h"
#include "platform/crypto/sealedsecret.h"
#include "platform/http/takeuntil.h"
#include "platform/http/uri.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const std::string attemptCookiePrefix = "oauth_state_", noticeCookie = "login_error";

std::string attemptCookieName(const QString &state)
{
    return attemptCookiePrefix + sha256Hex(state.toUtf8()).left(12).toStdString();
}

SecretPlace cookiePlace(const std::string &name)
{
    return {OrgId{}, u"cookie"_s, fromUtf8(name), {}};
}

bool isReturnPathBelow(const std::string &target, const std::string &home)
{
    std::string path = target.substr(0, target.find_first_of("?#"));
    for (int round = 0; round < 2; ++round) // a proxy or the browser UI may decode it once more
        path = decodeQueryComponent(path);
    const auto has = [&](const char *part) { return path.find(part) != std::string::npos; };
    return isOwnPath(target) && isOwnPath(path) && path.starts_with(home) && !has("//") && !has("/.") &&
           !path.starts_with(home + "login") && !path.starts_with(home + "logout");
}

} // namespace

SignInCookies::SignInCookies(const Secret &secretKey, CookieOptions sessionCookie, std::chrono::seconds lifetime)
    : m_key(deriveKey(secretKey, "sign-in-cookies")), m_options(std::move(sessionCookie)), m_lifetime(lifetime)
{}

/// An empty @p json removes the cookie. It is never Strict, because the callback comes from another site.
void SignInCookies::set(Response &response, const std::string &name, const std::string &json) const
{
    std::string cookie = name + '=';
    if (!json.empty())
        cookie += base64Url(sealSecret(m_key, DataKeyId{1}, cookiePlace(name), Secret(QByteArray::fromStdString(json))));
    const bool isAttempt = name.starts_with(attemptCookiePrefix);
    cookie += "; Path=" + (isAttempt ? home() + "login" : m_options.path);
    cookie += "; Max-Age=" + std::to_string(json.empty() ? 0 : m_lifetime.count()) + "; HttpOnly";
    if (m_options.isSecure)
        cookie += "; Secure";
    if (!m_options.sameSite.empty())
        cookie += m_options.sameSite == "None" ? "; SameSite=None" : "; SameSite=Lax";
    response.header("Set-Cookie", std::move(cookie));
}

std::optional<JsonDocument> SignInCookies::get(const Request &request, const std::string &name) const
{
    const QByteArray encrypted = QByteArray::fromBase64(QByteArrayView(request.cookie(name)).toByteArray(), QByteArray::Base64UrlEncoding);
    const auto document = openSecret(m_key, cookiePlace(name), encrypted).and_then([](const Secret &json) {
        return JsonDocument::parse(json.reveal().toStdString());
    });
    return document ? std::optional(*document) : std::nullopt;
}

void SignInCookies::setAttempt(Response &response, const Request &request, const OAuthAttempt &attempt) const
{
    constexpr std::size_t maxEarlierBytes = 4'096; // proxies commonly limit a header to 8 KiB
    std::vector<std::string_view> earlier; // browsers send the oldest first
    const std::string sent = request.headerList("cookie");
    for (std::string_view rest = sent; !rest.empty();) {
        if (const std::string_view cookie = trimmed(takeUntil(rest, ';')); cookie.starts_with(attemptCookiePrefix))
            earlier.push_back(cookie);
    }
    for (std::size_t bytes = 0; !earlier.empty(); earlier.pop_back()) {
        if ((bytes += earlier.back().size()) > maxEarlierBytes)
            set(response, std::string(takeUntil(earlier.back(), '=')), {});
    }
    set(response, attemptCookieName(attempt.state), jsonBody([&](JsonWriter &json) {
            json.beginObject().member("provider", attempt.provider).member("state", attempt.state).member("path", attempt.returnPath);
            json.member("test", attempt.testId).member("expires", epochMillisOf(attempt.expiresAt)).endObject();
        }));
}

std::optional<OAuthAttempt> SignInCookies::attempt(const Request &request, const QString &provider, const QString &state) const
{
    const auto document = get(request, attemptCookieName(state));
    const JsonValue fields = document ? document->root() : JsonValue();
    if (!document || fields["provider"].text() != provider || fields["state"].text() != state)
        return std::nullopt;
    return OAuthAttempt{provider, state, std::string(fields["path"].string()), fields["test"].text(),
                        fromEpochMillis(fields["expires"].integer())};
}

void SignInCookies::clearAttempt(Response &response, const OAuthAttempt &attempt) const
{
    set(response, attemptCookieName(attempt.state), {});
}

AuthorizationRequest SignInCookies::secretsOf(const OAuthAttempt &attempt) const
{
    const auto derive = [&](const char *purpose) {
        return fromUtf8(base64Url(deriveKey(m_key, purpose + attempt.state.toUtf8()).reveal()));
    };
    return {.state = attempt.state, .verifier = derive("verifier "), .nonce = derive("nonce ")};
}

void SignInCookies::setNotice(Response &response, const UserText &text) const
{
    set(response, noticeCookie, jsonBody([&](JsonWriter &json) { writeUserText(json.beginObject(), "text", text).endObject(); }));
}

std::optional<UserText> SignInCookies::notice(const Request &request) const
{
    const auto document = get(request, noticeCookie);
    return document ? std::optional(readUserText(document->root(), "text")) : std::nullopt;
}

void SignInCookies::clearNotice(Response &response) const
{
    set(response, noticeCookie, {});
}

std::string SignInCookies::returnPath(const Request &request) const
{
    const auto requested = request.query(request.query("redirectTo") ? "redirectTo" : "redirect");
    const std::string target = requested ? requested->toStdString() : decodeQueryComponent(request.cookie("redirect_to"));
    // Qt always encodes a percent sign, but the target's own escapes must stay as they are.
    const std::string encoded = QByteArray::fromStdString(percentEncode(target, "/?#[]@!$&()*+,;=:")).replace("%25", "%").toStdString();
    return isReturnPathBelow(encoded, home()) ? encoded : home();
}

std::string SignInCookies::returnQuery(const std::string &path) const
{
    return path.empty() || path == home() ? std::string() : "?redirectTo=" + percentEncode(path);
}

Response SignInCookies::continueTo(const std::string &path, const std::vector<std::string> &sessionCookies) const
{
    Response response = Response::redirect(path);
    if (m_options.sameSite == "Strict") { // a browser does not send such a cookie along a redirect that another site started
        const QString page = uR"(<!doctype html><meta http-equiv="refresh" content="0;url=%1"><title>Metrics Dashboard</title>)"_s;
        response = {.contentType = "text/html; charset=utf-8", .body = page.arg(fromUtf8(path).toHtmlEscaped()).toStdString()};
    }
    for (const std::string &cookie : sessionCookies)
        response.header("Set-Cookie", cookie);
    set(response, "redirect_to", {});
    clearNotice(response);
    return response;
}

} // namespace mdash
