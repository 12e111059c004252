#pragma once

#include "features/identity/sessions/externalsignin.h"
#include "features/signin/headers/authproxy.h"
#include "features/signin/headers/headerusersstore.h"
#include "features/signin/headers/jwtmethod.h"
#include "features/signin/ldap/ldapfeature.h"
#include "features/signin/oauth/oauthfeature.h"

namespace mdash {

struct HeaderSignInNode final : NodePart
{
    using Dependencies = Uses<SignInSettingsNode, OAuthNode>;
    HeaderSignInNode(NodeBase &node, Dependencies deps);
    void stop() override { jwt.stop(); }

    const AuthProxy proxy;
    JwtMethod jwt;
};

/// Authenticates each request by an auth proxy's headers or a JWT. It writes to the database only if they change or their TTL is over.
class HeaderSignInWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<HeaderSignInNode, SignInSettingsNode, AccountsNode, LdapNode>;
    HeaderSignInWorker(WorkerBase &worker, Dependencies deps) : m_worker(worker), m_deps(deps) {}

    [[nodiscard]] Result<HeaderAuthentication> byJwt(const Request &request, OrgId wantedOrg);
    [[nodiscard]] Result<HeaderAuthentication> byProxy(const Request &request, OrgId wantedOrg);

private:
    struct Caller;
    Result<HeaderAuthentication> authenticateJwt(const Jwt &token, const MethodSettings &settings, Caller &caller);
    Result<HeaderAuthentication> authenticateProxy(const Request &request, Caller &caller);
    Result<bool> isSynced(Caller &caller, const MethodSettings &settings, Millis ttl);
    Result<HeaderAuthentication> syncAndAccept(Caller &caller);
    Result<void> sync(const Caller &caller);
    Result<void> syncWithDirectory(const Caller &caller, const Result<std::optional<LdapUser>> &found);
    Error audited(const Caller &caller, const Error &error);

    WorkerBase &m_worker;
    const Dependencies m_deps;
    HeaderSignInNode &m_node = m_deps.get<HeaderSignInNode>();
    const AccountOptions &m_options = m_deps.get<AccountsNode>().options;
    AccountSync m_accounts{m_worker.database, m_options};
    HeaderUsersStore m_store{m_worker.database};
};

} // namespace mdash
