#pragma once

#include "features/signin/headers/headersfeature.h"

namespace mdash {

/// Connects the external sign-in methods to sessions, the sign-in page and signing out.
class ExternalSignInWorker final : public WorkerPart, public ExternalSignIn
{
public:
    using Dependencies = Uses<PeopleNode, SessionsNode, SignInSettingsNode, AccountsNode, OAuthNode, HeaderSignInNode, SessionsWorker,
                              OAuthWorker, HeaderSignInWorker>;
    ExternalSignInWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;

    Result<HeaderAuthentication> byJwt(const Request &request, OrgId wantedOrg) override;
    Result<HeaderAuthentication> byProxy(const Request &request, OrgId wantedOrg) override;
    void stripCredentials(Request &request) override;
    std::optional<QFuture<Result<void>>> refreshTokens(SessionId session) override;
    [[nodiscard]] bool allowsForm() const override;
    Reply signInPage(const Request &request, const Response &form) override;
    Response afterSignOut(SessionId session, Response usual) override;

    /// Adds the sign-in fields of /api/frontend/settings to an open object.
    void writeFrontendSettings(JsonWriter &json) const;

private:
    Result<HeaderAuthentication> byHeaders(const Request &request);
    Result<Response> signInPageFor(const Request &request, Response form, const Result<HeaderAuthentication> &caller);
    Result<Response> options(const Request &request, const Principal &caller);
    [[nodiscard]] std::vector<SignInButton> buttons() const;
    [[nodiscard]] QString autoLoginProvider() const;

    WorkerBase &m_worker;
    const Dependencies m_deps;
    const Settings &m_settings = *m_worker.node.settings;
    const SignInCookies &m_cookies = m_deps.get<OAuthNode>().cookies;
};

} // namespace mdash
