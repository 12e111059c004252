#pragma once

#include "features/operations/nodes/clusterrpcreplies.h"
#include "features/signin/headers/headersfeature.h"

namespace mdash {

/// The routes below /api/admin/sign-in: the state of each method, test sign-ins, connectivity and identity conflicts.
class SignInAdminWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<ClusterRpc, SignInSettingsNode, AccountsNode, OAuthNode, LdapNode, HeaderSignInNode>;
    SignInAdminWorker(WorkerBase &worker, Dependencies deps) : m_worker(worker), m_deps(deps) {}
    void declare(Router &router) override;
    /// Tests whether this node reaches a provider.
    void handle(const ClusterRequest &rpcRequest, const RespondCallback &respond);

private:
    Result<Response> overview(const Request &request, const Principal &caller);
    Reply connectivity(const Request &request, const Principal &caller);
    Reply test(const Request &request, const Principal &caller);
    Reply testLdap(const QString &login, const std::optional<ExternalUser> &ifNotFound);
    Reply testProxy(const std::map<QString, QString> &headers);
    Reply testJwt(const MethodSettings &settings, const Secret &text);
    Result<Response> testResult(const Request &request, const Principal &caller);
    Result<Response> report(const ExternalUser &user, const Result<void> &mapping);
    Result<Response> resolveConflict(const Request &request, const Principal &caller);
    [[nodiscard]] Result<std::shared_ptr<const SignInSettings>> latestSettings() const;
    [[nodiscard]] Result<MethodSettings> completeMethod(const QString &provider) const;

    WorkerBase &m_worker;
    const Dependencies m_deps;
    const AccountOptions &m_options = m_deps.get<AccountsNode>().options;
    ClusterRpcReplies m_replies{m_worker, m_deps.get<ClusterRpc>()};
};

using SignInAdminNode = ClusterRpcHandler<SignInAdminWorker, ClusterRequest::Kind::SignInConnectivity>;

} // namespace mdash
