#pragma once

#include "features/identity/sessions/answerdelay.h"
#include "features/signin/accounts/accountsync.h"
#include "features/signin/oauth/providerclient.h"
#include "features/signin/oauth/refreshwarnings.h"
#include "features/signin/oauth/runorrefuse.h"

namespace mdash {

/// Applies a provider's restrictions and mapping to the claims of refreshed tokens. One per node. Thread-safe.
class AccessRefresher
{
public:
    AccessRefresher(ProviderConnections &connections, const AccountOptions &accounts, AnswerDelay &delay, RefreshWarnings &warnings)
        : m_connections(connections), m_accounts(accounts), m_delay(delay), m_warnings(warnings)
    {}
    /// Call before any other function.
    void attach(PostTo<GrantsStore> post) { m_post = std::move(post); }
    void stop() { m_pool.stop(); }
    [[nodiscard]] bool isBusy() const { return m_running > 0; }

    /// @p grant has the tokens as the provider returned them. Calls @p done on any thread.
    void start(const MethodSettings &provider, const OAuthGrant &grant, std::function<void()> done);

private:
    struct Update;
    Result<void> read(Update &update) const;
    void applyWithRetries(const std::shared_ptr<Update> &update);
    Result<void> apply(GrantsStore &grants, const Update &update) const;
    void finish(const Update &update, const Result<void> &result);

    ProviderConnections &m_connections;
    const AccountOptions &m_accounts;
    AnswerDelay &m_delay;
    RefreshWarnings &m_warnings;
    PostTo<GrantsStore> m_post;
    std::atomic<int> m_running = 0;
    BlockingPool m_pool{32, 1'024}; // its own, so that slow user information delays no tokens
};

} // namespace mdash
