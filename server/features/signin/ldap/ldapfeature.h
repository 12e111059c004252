#pragma once

#include "features/identity/sessions/sessionsfeature.h"
#include "features/signin/accounts/accountsfeature.h"
#include "features/signin/ldap/ldaproutes.h"
#include "features/signin/ldap/ldapsignin.h"
#include "features/signin/ldap/ldapsyncjob.h"
#include "features/signin/settings/signinsettingsfeature.h"

namespace mdash {

struct LdapWorker;

/// Connects and binds to each host. Blocking.
[[nodiscard]] std::vector<SignInEndpoint> probeLdap(const MethodSettings &settings);

struct LdapNode final : NodePartWithWorker<LdapWorker>
{
    using Dependencies = Uses<SessionsNode, SignInSettingsNode, AccountsNode>;
    LdapNode(NodeBase &node, Dependencies deps);

    /// Looks a user up without a password. Fails with InvalidInput if the settings do not allow that, and otherwise as publicLdapError().
    [[nodiscard]] QFuture<LdapLookup> find(const QString &login, WorkerBase &worker);

    Result<void> onSchema(Database &database) override;
    void attach(PostTo<LdapWorker> post) override;
    Result<void> start() override;
    void stop() override;
    void tick() override;
    [[nodiscard]] bool runsOnCopy() const override { return false; }

    LdapDirectory directory;

private:
    /// Passes sign-ins to the workers until stop(). A password hash that ends during the shutdown may use it after the node is destroyed.
    struct Gate;

    NodeBase &m_node;
    const AccountOptions &m_options;
    const std::shared_ptr<Gate> m_gate;

    // Main thread:
    bool m_isRunning = false;
    QString m_warning;
    std::unique_ptr<LdapSyncJob> m_syncJob; // created when the sync is first enabled
};

struct LdapWorker final : WorkerPart
{
    using Dependencies = Uses<SignInSettingsNode, AccountsNode, LdapNode>;
    LdapWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override { routes.declare(router); }

    LdapAccounts accounts;
    LdapSignIn signIn;
    LdapRoutes routes;
};

} // namespace mdash
