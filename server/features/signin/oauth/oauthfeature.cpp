#include "features/signin/oauth/oauthfeature.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

OAuthNode::OAuthNode(NodeBase &node, Dependencies deps)
    : cookies(node.secretKey, deps.get<SessionsNode>().cookies.options(),
              std::chrono::seconds(node.settings->integer(u"auth"_s, u"oauth_state_cookie_max_age"_s))),
      refresher(
          connections, [&settings = deps.get<SignInSettingsNode>()] { return settings.current(); }, deps.get<SessionsNode>().delay,
          node.settings->duration(u"auth"_s, u"oauth_refresh_grace_period"_s), deps.get<AccountsNode>().options, node.warnings)
{
    deps.get<PeopleNode>().forwardedTokens = [this](SessionId session) { return refresher.tokensOf(session); };
}

std::vector<PeriodicJob> OAuthNode::jobs(NodeBase &)
{
    return {guardedJob(u"oauth-tokens"_s, 10min, [](Database &database) -> Result<qint64> {
        const qint64 grants = TRY(GrantsStore::removeUnused(database, Jobs::batchRows));
        const qint64 attempts = TRY(SignInAttemptsStore(database).removeExpired(Jobs::batchRows - grants));
        return grants + attempts;
    })};
}

void OAuthNode::attach(PostTo<OAuthWorker> post)
{
    refresher.attach(
        [post](const std::function<void(GrantsStore &)> &job) { return post([job](OAuthWorker &worker) { job(worker.grants); }); });
}

void OAuthNode::stop()
{
    connections.cancel();
    pool.stop();
    refresher.stop();
}

OAuthWorker::OAuthWorker(WorkerBase &worker, Dependencies deps)
    : grants(worker.database, deps.get<SecretsWorker>().box, deps.get<AccountsNode>().options.nodeName),
      routes(worker, {deps.get<SignInSettingsNode>(), deps.get<AccountsNode>().options, deps.get<OAuthNode>().cookies,
                      deps.get<SessionsNode>().cookies, deps.get<OAuthNode>().connections, deps.get<OAuthNode>().pool,
                      deps.get<SessionsWorker>().service, grants})
{}

} // namespace mdash
