#include "features/signin/oauth/oauthroutes.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/identity/sessions/sessionauthenticator.h"
#include "features/signin/accounts/orgmapping.h"
#include "features/signin/oauth/tokenendpoint.h"
#include "features/signin/oauth/userreader.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

/// One request of a sign-in. The worker and a thread of the pool use it in turn.
struct OAuthRoutes::Flow
{
    Request request;
    OAuthAttempt attempt;
    MethodSettings provider;
    QDeadlineTimer deadline{25s}; // includes the wait for a thread
    ClaimedUser user;
    OAuthTokens tokens;
    GrantsStore::Origin origin;
};

QString oauthCallbackUrl(const NodeBase &node, const QString &provider)
{
    return node.rootUrl.toString(QUrl::FullyEncoded) + "login/"_L1 + provider;
}

void OAuthRoutes::declare(Router &router)
{
    const Effect signsIn = Effect::writesUnrecorded().evenIfReadOnly(); // AccountSync records the outcome
    router.add({Method::Get, "/login/:provider", Access::everyone(), signsIn, 1_KiB, handler(this, &OAuthRoutes::signIn)});
    router.add({Method::Post, "/login/:provider/backchannel-logout", Access::everyone(), Effect::writes({"session"}), 64_KiB,
                handler(this, &OAuthRoutes::logOutByProvider)});
}

Reply OAuthRoutes::signIn(const Request &request, const Principal &)
{
    const auto flow = std::make_shared<Flow>(Flow{.request = request, .attempt = {.provider = request.param("provider").left(90)}});
    flow->user.method = "oauth_"_L1 + flow->attempt.provider;
    const bool isCallback = request.query("code") || request.query("state") || request.query("error");
    if (const auto prepared = isCallback ? prepareCallback(*flow) : prepareStart(*flow); !prepared)
        return finish(*flow, prepared);
    if (isCallback)
        return continueOn(m_worker.worker, runOrRefuse(m_deps.pool, [this, flow] { return identifyUser(*flow); }),
                          [this, flow](const Result<void> &result) { return finish(*flow, result); });
    return redirectToProvider(flow);
}

Reply OAuthRoutes::redirectToProvider(const std::shared_ptr<Flow> &flow)
{
    // The console opens its sign-in page on the node that it is connected to, but the state cookie must belong to the root URL's host.
    const bool isAtRoot = QUrl("//"_L1 + fromUtf8(flow->request.header("host"))).host() == m_worker.node.rootUrl.host();
    if (!isAtRoot && flow->attempt.returnPath.starts_with(m_deps.cookies.home() + "user/console") && !flow->request.query("atRoot"))
        return Response::redirect(oauthCallbackUrl(m_worker.node, flow->attempt.provider).toStdString() +
                                  m_deps.cookies.returnQuery(flow->attempt.returnPath) + "&atRoot=1");
    const auto url = runOrRefuse(m_deps.pool, [this, flow] {
        ProviderClient client(m_deps.connections, flow->provider, flow->deadline);
        return authorizationUrl(client, authorizationOf(*flow));
    });
    return continueOn(m_worker.worker, url, [this, flow](const Result<QString> &location) -> Result<Response> {
        if (!location)
            return finish(*flow, tl::unexpected(location.error()));
        Response response = Response::redirect(location->toStdString());
        m_deps.cookies.setAttempt(response, flow->request, flow->attempt);
        return response;
    });
}

AuthorizationRequest OAuthRoutes::authorizationOf(const Flow &flow) const
{
    AuthorizationRequest request = m_deps.cookies.secretsOf(flow.attempt);
    request.redirectUri = oauthCallbackUrl(m_worker.node, flow.attempt.provider);
    return request;
}

/// A provider can be tested before it is enabled.
Result<void> OAuthRoutes::findProvider(Flow &flow) const
{
    const auto settings = m_deps.settings.current();
    const MethodSettings *provider =
        flow.attempt.testId.isEmpty() ? settings->usable(flow.attempt.provider) : settings->find(flow.attempt.provider);
    if (!provider || !provider->isOAuth() || !provider->problem.isEmpty())
        return refuseSignIn(userText("signIn.providerDisabled", u"This sign-in provider is not enabled, or not configured completely."_s));
    flow.provider = *provider;
    return {};
}

Result<void> OAuthRoutes::prepareStart(Flow &flow)
{
    if (const auto testId = flow.request.query("test")) {
        const bool isOpen = TRY(m_attempts.isOpenTest(*testId, flow.attempt.provider));
        if (!isOpen)
            return refuseSignIn(userText("signIn.testExpired", u"This test has expired. Start a new one."_s));
        flow.attempt.testId = *testId;
    }
    flow.attempt.state = fromUtf8(randomAlphanumeric(32));
    flow.attempt.returnPath = m_deps.cookies.returnPath(flow.request);
    flow.attempt.expiresAt = estimatedDatabaseTime(m_worker.node) + m_deps.cookies.lifetime();
    return findProvider(flow);
}

Result<void> OAuthRoutes::prepareCallback(Flow &flow)
{
    const auto parameter = [&](const char *name) { return flow.request.query(name).value_or(QString()); };
    const auto attempt = m_deps.cookies.attempt(flow.request, flow.attempt.provider, parameter("state"));
    if (!attempt || attempt->expiresAt < estimatedDatabaseTime(m_worker.node))
        return refuseSignIn(userText("signIn.missingState", u"This sign-in has expired, or its state cookie is missing. Try again at %1"_s,
                                     m_worker.node.rootUrl.toString()));
    flow.attempt = *attempt;
    if (!parameter("error").isEmpty() || parameter("code").isEmpty())
        return refuseSignIn(userText("signIn.providerRefused", u"The identity provider refused the sign-in: %1"_s,
                                     (parameter("error") + u' ' + parameter("error_description")).simplified().left(250)));
    TRY(findProvider(flow));
    // A code that reaches the provider twice can revoke the tokens of its first use.
    const bool isFirstUse = TRY(m_attempts.add(attempt->state, m_deps.cookies.lifetime() + 1min));
    if (!isFirstUse)
        return refuseSignIn(userText("signIn.stateReused", u"This sign-in has already been used. Try again."_s));
    return {};
}

/// Runs on the pool.
Result<void> OAuthRoutes::identifyUser(Flow &flow) const
{
    ProviderClient client(m_deps.connections, flow.provider, flow.deadline);
    const AuthorizationRequest authorization = authorizationOf(flow);
    flow.tokens = TRY(exchangeCode(client, flow.request.query("code").value(), authorization.verifier, authorization.redirectUri));
    const auto idToken = TRY(validateIdToken(client, flow.tokens, authorization.nonce, estimatedDatabaseTime(m_worker.node)));
    if (m_worker.node.settings->boolean(u"auth"_s, u"oauth_allow_insecure_email_lookup"_s))
        flow.user.lookup = ExternalUser::Lookup::Email;
    if (flow.provider.boolean("use_refresh_token") && flow.tokens.refresh.isEmpty() && flow.tokens.lifetime)
        flow.user.steps.push_back(
            {u"use_refresh_token"_s,
             userText(
                 "signIn.step.noRefreshToken",
                 u"The provider issued no refresh token, so the session ends when the access token expires. It may need the scope offline_access."_s)});
    TRY(OAuthUserReader(client, flow.tokens, idToken, flow.user).readAtSignIn());
    const JsonValue claims = idToken ? idToken->claims() : JsonValue();
    flow.origin = {flow.attempt.provider, claims["sub"].text(flow.user.subject), claims["sid"].text()};
    return {};
}

Result<Response> OAuthRoutes::finish(Flow &flow, Result<void> result)
{
    if (result)
        result = mapOrgRoles(m_worker.database, m_deps.accounts, flow.provider, flow.user);
    Response response = Response::redirect(m_deps.cookies.home() + "user/sign-in-test");
    if (flow.attempt.testId.isEmpty()) {
        const auto started = result.and_then([&] { return startSession(flow); });
        response = started ? *started : refuse(flow, started.error());
    } else {
        const SignInReport report = TRY(m_accounts.preview(flow.user, result));
        TRY(m_attempts.setReport(flow.attempt.testId, jsonOf(SignInTest{.id = flow.attempt.testId, .report = report})));
    }
    if (!flow.attempt.state.isEmpty())
        m_deps.cookies.clearAttempt(response, flow.attempt);
    return response;
}

Result<Response> OAuthRoutes::startSession(Flow &flow)
{
    const ClientTraits client = traitsOf(flow.request);
    const UserId userId = TRY(m_accounts.apply(flow.user, {client.address, true}));
    const QString grant = TRY(m_deps.grants.insert(flow.origin, flow.tokens, flow.provider.boolean("use_refresh_token")));
    const IssuedToken token = TRY(m_deps.sessions.begin(userId, client, grant));
    // This browser accepts the cookie: it has returned the attempt's, which has the same Secure attribute.
    return m_deps.cookies.continueTo(flow.attempt.returnPath, m_deps.sessionCookies.write(token));
}

Response OAuthRoutes::refuse(const Flow &flow, const Error &reason)
{
    m_accounts.recordRefusal(flow.user, reason, fromUtf8(flow.request.clientAddress));
    UserText text =
        reason.code == ErrorCode::Internal
            ? userText("signIn.internalError", u"The sign-in failed because of an internal error. The server log has the details."_s)
            : reason.detail;
    const QString configured = m_worker.node.settings->text(u"auth"_s, u"oauth_login_error_message"_s);
    if (!configured.isEmpty() && configured != "oauth.login.error"_L1) // Grafana's default is the id of a text
        text = configured.left(300) + u' ' + text;
    Response response = Response::redirect(m_deps.cookies.home() + "login" + m_deps.cookies.returnQuery(flow.attempt.returnPath));
    m_deps.cookies.setNotice(response, text);
    return response;
}

Reply OAuthRoutes::logOutByProvider(const Request &request, const Principal &)
{
    const auto flow =
        std::make_shared<Flow>(Flow{.request = {.rawQuery = request.body}, .attempt = {.provider = request.param("provider")}});
    const auto validated = runOrRefuse(m_deps.pool, [this, flow]() -> Result<Jwt> {
        TRY(findProvider(*flow));
        ProviderClient client(m_deps.connections, flow->provider, flow->deadline);
        return validateLogoutToken(client, flow->request.query("logout_token").value_or(QString()), estimatedDatabaseTime(m_worker.node));
    });
    return continueOn(m_worker.worker, validated, [this, flow](const Result<Jwt> &token) -> Result<Response> {
        if (!token && token.error().code == ErrorCode::Unauthenticated)
            return fail(ErrorCode::InvalidInput, token.error().detail, {}, R"("error":"invalid_request")");
        TRY(token.and_then([&](const Jwt &valid) { return endSessions(flow->attempt.provider, valid); }));
        return Response::message("Logged out");
    });
}

/// A token that is sent again succeeds, but does not end newer sessions.
Result<void> OAuthRoutes::endSessions(const QString &provider, const Jwt &logoutToken)
{
    const JsonValue claims = logoutToken.claims();
    return m_worker.database.transact([&](Transaction &transaction) -> Result<void> {
        const bool isFirstUse = TRY(m_attempts.add(provider + fromUtf8(claims.json()), logoutTokenLifetime + 2min));
        return isFirstUse ? m_deps.grants.endAll(transaction, {provider, claimId(claims["sub"]), claims["sid"].text()}) : Result<void>();
    });
}

} // namespace mdash
