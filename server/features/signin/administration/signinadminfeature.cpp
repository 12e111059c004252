#include "features/signin/administration/signinadminfeature.h"

#include "base/try.h"
#include "features/signin/accounts/accountlink.h"
#include "features/signin/accounts/orgmapping.h"
#include "features/signin/accounts/syncstore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void SignInAdminWorker::declare(Router &router)
{
    const auto add = [&](Method method, const char *path, const Effect &effect, auto function) {
        router.add({method, std::string("/api/admin/sign-in") + path, Access::serverAdmin(), effect, 256_KiB, handler(this, function)},
                   OnCopy::Never);
    };
    const Effect changesUser = Effect::writes({"user", "userId"});
    add(Method::Get, "", Effect::reads(), &SignInAdminWorker::overview);
    add(Method::Get, "/providers/:provider/connectivity", Effect::reads(), &SignInAdminWorker::connectivity);
    add(Method::Post, "/providers/:provider/test", Effect::reads(), &SignInAdminWorker::test);
    add(Method::Get, "/tests/:code", Effect::reads(), &SignInAdminWorker::testResult);
    add(Method::Post, "/conflicts/:id/link",
        changesUser.worded(userText("auditAction.linkedExternalIdentityUser", u"{actor} linked an external identity to the user {name}"_s)),
        &SignInAdminWorker::resolveConflict);
    add(Method::Delete, "/conflicts/:id",
        changesUser.worded(userText("auditAction.dismissedIdentityConflict", u"{actor} dismissed an identity conflict"_s)),
        &SignInAdminWorker::resolveConflict);
}

/// The administrator may have just saved them through another node.
Result<std::shared_ptr<const SignInSettings>> SignInAdminWorker::latestSettings() const
{
    TRY(m_deps.get<SignInSettingsNode>().reload(m_worker.database));
    return m_deps.get<SignInSettingsNode>().current();
}

Result<Response> SignInAdminWorker::overview(const Request &, const Principal &)
{
    SignInOverview overview;
    overview.conflicts = TRY(SyncStore(m_worker.database).conflicts());
    const auto settings = TRY(latestSettings());
    for (const MethodSettings &method : settings->methods) {
        overview.methods.push_back({.provider = method.provider,
                                    .name = method.displayName(),
                                    .isEnabled = method.boolean("enabled"),
                                    .isStored = method.isStored,
                                    .isEditable = method.isOAuth() || method.kind == MethodKind::Ldap,
                                    .problem = method.boolean("enabled") ? method.problem : UserText(),
                                    .callbackUrl = method.isOAuth() ? oauthCallbackUrl(m_worker.node, method.provider) : QString()});
    }
    return Response::json(jsonOf(overview));
}

Result<MethodSettings> SignInAdminWorker::completeMethod(const QString &provider) const
{
    const auto settings = TRY(latestSettings());
    const MethodSettings *method = settings->find(provider);
    if (!method)
        return fail(ErrorCode::NotFound, userText("common.notFound", u"Not found"_s));
    if (!method->problem.isEmpty())
        return fail(ErrorCode::InvalidInput, method->problem);
    return *method;
}

Reply SignInAdminWorker::connectivity(const Request &request, const Principal &)
{
    const MethodSettings method = TRY(completeMethod(request.param("provider")));
    return m_replies.afterAll(
        {.kind = ClusterRequest::Kind::SignInConnectivity, .subject = method.provider},
        [](const std::vector<NamedNode> &nodes, const ClusterRpc::Responses &responses) {
            SignInConnectivity report;
            for (const NamedNode &node : nodes)
                report.nodes.emplace_back(responseOfNode<SignInNodeConnectivity>(responses, node.id).value_or(SignInNodeConnectivity()))
                    .node = node.name;
            std::ranges::sort(report.nodes, {}, &SignInNodeConnectivity::node);
            return jsonOf(report);
        });
}

void SignInAdminWorker::handle(const ClusterRequest &rpcRequest, const RespondCallback &respond)
{
    const auto probed = runOrRefuse(m_deps.get<OAuthNode>().pool, [method = completeMethod(rpcRequest.subject)] {
        return method.map(
            [](const MethodSettings &found) { return found.kind == MethodKind::Ldap ? probeLdap(found) : probeProvider(found); });
    });
    whenFinished(probed, [respond, provider = rpcRequest.subject](const Result<std::vector<SignInEndpoint>> &endpoints) {
        respond(jsonOf(
            SignInNodeConnectivity{{}, true, endpoints ? *endpoints : std::vector{SignInEndpoint{provider, endpoints.error().detail}}}));
    });
}

Reply SignInAdminWorker::test(const Request &request, const Principal &)
{
    const MethodSettings method = TRY(completeMethod(request.param("provider")));
    const JsonDocument document = TRY(request.json());
    const auto body = TRY(readBody<SignInTestRequest>(document.root()));
    switch (method.kind) {
    case MethodKind::Ldap: return testLdap(body.login, std::nullopt);
    case MethodKind::Proxy: return testProxy(body.headers);
    case MethodKind::Jwt: return testJwt(method, body.token);
    default: break;
    }
    const QString id = TRY(SignInAttemptsStore(m_worker.database).addTest(method.provider));
    return Response::json(jsonOf(SignInTest{id, withQueryFields(oauthCallbackUrl(m_worker.node, method.provider), {{"test", id}})}));
}

Reply SignInAdminWorker::testLdap(const QString &login, const std::optional<ExternalUser> &ifNotFound)
{
    return continueOn(m_worker.worker, m_deps.get<LdapNode>().find(login, m_worker),
                      [=, this](const Result<std::optional<LdapUser>> &found) {
                          if (found && *found)
                              return report((*found)->user, (*found)->mapping);
                          if (ifNotFound && (found || found.error().code == ErrorCode::InvalidInput))
                              return report(*ifNotFound, {});
                          return report({.login = login},
                                        found ? refuseSignIn(userText("signIn.notInDirectory", u"No LDAP server has the user %1."_s, login))
                                              : tl::unexpected(found.error()));
                      });
}

Reply SignInAdminWorker::testProxy(const std::map<QString, QString> &headers)
{
    const AuthProxy &proxy = m_deps.get<HeaderSignInNode>().proxy;
    Request request;
    for (const auto &[name, value] : headers)
        request.headers.emplace_back(name.toLower().toStdString(), value.toStdString());
    ExternalUser user{proxy.settings().method()};
    auto read = proxy.read(request, m_options.defaultOrg(), user);
    if (read && user.subject.isEmpty())
        read = refuseSignIn(userText("signIn.missingHeader", u"The header %1 is missing."_s, proxy.settings().text("header_name")));
    return read ? testLdap(user.subject, user) : Reply(report(user, read));
}

Reply SignInAdminWorker::testJwt(const MethodSettings &settings, const Secret &text)
{
    const auto token = Jwt::parse(text.reveal().trimmed().split(' ').last().toStdString());
    if (!token)
        return report({}, refuseSignIn(userText("signIn.malformedToken", u"The token is not a valid signed JWT."_s)));
    JwtMethod &jwt = m_deps.get<HeaderSignInNode>().jwt;
    return continueOn(m_worker.worker, jwt.verifyWithCurrentKeys(*token), [this, &jwt, settings, token](const Result<void> &verified) {
        ClaimedUser user{{settings.method()}};
        auto mapping = jwt.read(*token, estimatedDatabaseTime(m_worker.node), user);
        if (mapping)
            mapping = mapOrgRoles(m_worker.database, m_options, settings, user);
        return report(user, verified ? mapping : verified);
    });
}

Result<Response> SignInAdminWorker::report(const ExternalUser &user, const Result<void> &mapping)
{
    const SignInReport report = TRY(AccountSync(m_worker.database, m_options).preview(user, mapping));
    return Response::json(jsonOf(SignInTest{.report = report}));
}

Result<Response> SignInAdminWorker::testResult(const Request &request, const Principal &)
{
    const std::string finished = TRY(SignInAttemptsStore(m_worker.database).reportOf(request.param("code")));
    return Response::json(finished.empty() ? jsonOf(SignInTest{request.param("code")}) : finished);
}

/// The audit log takes the user from the response.
Result<Response> SignInAdminWorker::resolveConflict(const Request &request, const Principal &caller)
{
    const qint64 id = TRY(request.idParam("id"));
    const bool links = request.method == Method::Post;
    const UserId userId = TRY(m_worker.database.transact([&](Transaction &transaction) {
        transaction.publish(signInSettingsTopic, u"links"_s); // the warnings depend on the links of admin_user
        return resolveIdentityConflict(m_worker.database, transaction, id, links, caller.sessionId);
    }));
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("message", links ? "User linked" : "Conflict dismissed").member("userId", userId.value).endObject();
    }));
}

} // namespace mdash
