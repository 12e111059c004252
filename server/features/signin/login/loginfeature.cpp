#include "features/signin/login/loginfeature.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "base/utf8.h"

#include <QUrlQuery>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A provider needs the ID token or the client id to accept `post_logout_redirect_uri`.
QString withLogoutHint(const QString &url, const MethodSettings &provider, const Secret &idToken)
{
    constexpr qsizetype maxUrlLength = 7'000; // proxies commonly limit a header to 8 KiB
    const QUrlQuery query{QUrl(url)};
    if (idToken.isEmpty() || !query.hasQueryItem(u"post_logout_redirect_uri"_s))
        return url;
    if (provider.boolean("send_id_token_hint") && url.size() + idToken.reveal().size() <= maxUrlLength)
        return withQueryFields(url, {{"id_token_hint", QString::fromUtf8(idToken.reveal())}});
    return query.hasQueryItem(u"client_id"_s) ? url : withQueryFields(url, {{"client_id", provider.text("client_id")}});
}

} // namespace

ExternalSignInWorker::ExternalSignInWorker(WorkerBase &worker, Dependencies deps) : m_worker(worker), m_deps(deps)
{
    deps.get<SessionsWorker>().sessionAuthenticator.use(*this);
    deps.get<SessionsWorker>().loginRoutes.use(*this);
}

void ExternalSignInWorker::declare(Router &router)
{
    router.add({Method::Get, "/api/login/options", Access::everyone(), 1_KiB, handler(this, &ExternalSignInWorker::options),
                WithoutDatabase::Serves});
}

Result<HeaderAuthentication> ExternalSignInWorker::byJwt(const Request &request, OrgId wantedOrg)
{
    return m_deps.get<HeaderSignInWorker>().byJwt(request, wantedOrg);
}

Result<HeaderAuthentication> ExternalSignInWorker::byProxy(const Request &request, OrgId wantedOrg)
{
    return m_deps.get<HeaderSignInWorker>().byProxy(request, wantedOrg);
}

Result<HeaderAuthentication> ExternalSignInWorker::byHeaders(const Request &request)
{
    const HeaderAuthentication jwt = TRY(byJwt(request, {}));
    return jwt.identity || jwt.wait ? jwt : byProxy(request, {});
}

void ExternalSignInWorker::stripCredentials(Request &request)
{
    m_deps.get<HeaderSignInNode>().proxy.strip(request);
    m_deps.get<HeaderSignInNode>().jwt.strip(request);
}

std::optional<QFuture<Result<void>>> ExternalSignInWorker::refreshTokens(SessionId session)
{
    GrantsStore &grants = m_deps.get<OAuthWorker>().grants;
    const auto grant = grants.ofSession(session);
    if (!grant)
        return readyFuture<Result<void>>(tl::unexpected(grant.error()));
    if (!*grant) // a refresh has ended the session since it was read
        return readyFuture<Result<void>>(
            fail(ErrorCode::Unauthenticated, userText("signIn.sessionEnded", u"Your session has ended. Sign in again."_s)));
    return m_deps.get<OAuthNode>().refresher.refreshIfDue(grants, **grant);
}

bool ExternalSignInWorker::allowsForm() const
{
    const auto policy = m_deps.get<PeopleNode>().signInPolicy.get();
    return policy->allowsForm && (policy->allowsLocalPasswords || policy->methods.contains(u"ldap"_s));
}

Reply ExternalSignInWorker::signInPage(const Request &request, const Response &form)
{
    const auto caller = byHeaders(request);
    if (!caller || !caller->wait)
        return signInPageFor(request, form, caller);
    return continueOn(m_worker.worker, *caller->wait, [this, request, form](const Result<void> &done) {
        return signInPageFor(request, form, done.and_then([&] { return byHeaders(request); }));
    });
}

Result<Response> ExternalSignInWorker::signInPageFor(const Request &request, Response form, const Result<HeaderAuthentication> &caller)
{
    if (!caller || caller->ignoredBecause) {
        const Error &error = caller ? *caller->ignoredBecause : caller.error();
        if (error.code == ErrorCode::Internal)
            return tl::unexpected(error);
        m_cookies.setNotice(form, error.detail);
        return form;
    }
    const std::string returnPath = m_cookies.returnPath(request);
    if (caller->identity) {
        const HeaderSignInNode &methods = m_deps.get<HeaderSignInNode>();
        const auto jwt = methods.jwt.tokenOf(request);
        if ((jwt && !jwt->claims()["sub"].string().empty()) || !methods.proxy.settings().boolean("enable_login_token"))
            return m_cookies.continueTo(returnPath, {});
        const SessionCookies &sessionCookies = m_deps.get<SessionsNode>().cookies;
        if (const auto deliverable = sessionCookies.checkDeliverable(request); !deliverable) {
            m_cookies.setNotice(form, deliverable.error().detail);
            return form;
        }
        AccountSync accounts(m_worker.database, m_deps.get<AccountsNode>().options);
        TRY(accounts.recordSession({.id = caller->identity->userId, .login = caller->identity->login}, methods.proxy.settings().method(),
                                   fromUtf8(request.clientAddress)));
        const IssuedToken token = TRY(m_deps.get<SessionsWorker>().service.begin(caller->identity->userId, traitsOf(request)));
        return m_cookies.continueTo(returnPath, sessionCookies.write(token));
    }
    const QString provider = autoLoginProvider();
    if (provider.isEmpty() || request.query("disableAutoLogin") || m_cookies.notice(request))
        return form;
    return Response::redirect(m_cookies.home() + "login/" + provider.toStdString() + m_cookies.returnQuery(returnPath));
}

/// Empty unless exactly one provider qualifies.
QString ExternalSignInWorker::autoLoginProvider() const
{
    const auto settings = m_deps.get<SignInSettingsNode>().current();
    QStringList all, automatic;
    for (const MethodSettings &method : settings->methods) {
        if (!method.isOAuth() || !method.isUsable())
            continue;
        all.append(method.provider);
        if (method.boolean("auto_login"))
            automatic.append(method.provider);
    }
    if (automatic.isEmpty() && m_settings.boolean(u"auth"_s, u"oauth_auto_login"_s))
        automatic = all;
    return automatic.size() == 1 ? automatic.first() : QString();
}

Response ExternalSignInWorker::afterSignOut(SessionId session, Response usual)
{
    GrantsStore &grants = m_deps.get<OAuthWorker>().grants;
    const auto grant = grants.ofSession(session).value_or(std::nullopt);
    const auto settings = m_deps.get<SignInSettingsNode>().current();
    const MethodSettings *provider = grant ? settings->find(grant->provider) : nullptr;
    QString url = provider ? provider->text("signout_redirect_url") : QString();
    if (url.isEmpty())
        url = m_settings.text(u"auth"_s, u"signout_redirect_url"_s);
    if (provider)
        url = withLogoutHint(url, *provider, grant->tokens.id);
    if (grant)
        static_cast<void>(grants.removeIfUnused(grant->uid)); // otherwise the job oauth-tokens does
    Response response = url.isEmpty() ? std::move(usual) : Response::redirect(url.toStdString());
    if (!autoLoginProvider().isEmpty())
        m_cookies.setNotice(response, {});
    return response;
}

std::vector<SignInButton> ExternalSignInWorker::buttons() const
{
    std::vector<SignInButton> buttons;
    const auto settings = m_deps.get<SignInSettingsNode>().current();
    for (const MethodSettings &method : settings->methods) {
        if (method.isOAuth() && method.isUsable())
            buttons.push_back({method.provider, method.displayName(), method.text("icon")});
    }
    return buttons;
}

Result<Response> ExternalSignInWorker::options(const Request &request, const Principal &)
{
    const auto notice = m_cookies.notice(request);
    Response response = Response::json(
        jsonOf(SignInOptions{.providers = buttons(),
                             .showsForm = allowsForm(),
                             .allowsPasswordReset = allowsForm() && m_deps.get<PeopleNode>().signInPolicy.get()->allowsLocalPasswords,
                             .loginHint = m_settings.text(u"users"_s, u"login_hint"_s),
                             .passwordHint = m_settings.text(u"users"_s, u"password_hint"_s),
                             .error = notice.value_or(UserText())}));
    if (notice)
        m_cookies.clearNotice(response);
    return response;
}

void ExternalSignInWorker::writeFrontendSettings(JsonWriter &json) const
{
    const auto settings = m_deps.get<SignInSettingsNode>().current();
    json.member("disableLoginForm", !allowsForm()).member("ldapEnabled", settings->usable(u"ldap"_s) != nullptr);
    json.member("authProxyEnabled", settings->usable(u"proxy"_s) != nullptr).key("oauth").beginObject();
    for (const SignInButton &button : buttons())
        json.key(button.provider.toStdString()).beginObject().member("name", button.name).member("icon", button.icon).endObject();
    json.endObject();
}

} // namespace mdash
