#pragma once

#include "features/signin/ldap/ldapclient.h"
#include "features/signin/ldap/ldapstore.h"
#include "platform/work/blockingpool.h"
#include "platform/work/workers.h"

#include <mutex>

namespace mdash {

struct SignInSettingsNode;

/// The node's LDAP settings, and the threads on which requests wait for the servers. Thread-safe.
class LdapDirectory
{
public:
    struct Snapshot
    {
        quint64 version = 0;
        Result<std::shared_ptr<const LdapConfig>> config; // InvalidInput if LDAP is off, or its settings are invalid
    };

    explicit LdapDirectory(const SignInSettingsNode &settings) : m_settings(settings) {}

    [[nodiscard]] Snapshot current();
    /// Cancels the calls in progress.
    void stop();

    /// Looks a user up without a password, followed by withRemovedLinks().
    [[nodiscard]] QFuture<LdapLookup> find(const QString &login, Worker &worker, LdapStore store);
    /// If the entry's login or address belongs to an account with other links, asks the servers whether those still exist. @p store is
    /// used on @p worker.
    [[nodiscard]] QFuture<LdapLookup> withRemovedLinks(const QFuture<LdapLookup> &pending, Worker &worker, LdapStore store);

    /// Runs @p task, which takes an LdapClient and returns a Result. Fails with BadGateway if too many calls are waiting.
    template<class Task, class Out = std::invoke_result_t<Task, LdapClient &>>
    [[nodiscard]] QFuture<Out> run(Task task)
    {
        const auto config = current().config;
        if (!config)
            return readyFuture<Out>(tl::unexpected(config.error()));
        const auto future = m_pool.run([this, config, task, latestStart = QDeadlineTimer(maxQueueTime)]() -> Out {
            LdapClient client(**config, m_isStopping);
            return latestStart.hasExpired() ? Out(overloaded()) : task(client);
        });
        return future ? *future : readyFuture<Out>(overloaded());
    }

private:
    static constexpr int maxThreads = 16, maxPending = 256;
    static constexpr std::chrono::seconds maxQueueTime{5};

    [[nodiscard]] static tl::unexpected<Error> overloaded();

    const SignInSettingsNode &m_settings;
    std::mutex m_mutex;
    std::shared_ptr<const SignInSettings> m_source; // guarded by m_mutex
    Snapshot m_snapshot; // guarded by m_mutex
    std::atomic<bool> m_isStopping = false;
    BlockingPool m_pool{maxThreads, maxPending};
};

/// @p cause as any user may see it. Addresses and DNs are only in its reason.
[[nodiscard]] Error publicLdapError(const Error &cause);
/// Fails with InvalidInput if LDAP is off.
[[nodiscard]] Result<const MethodSettings *> enabledLdapSettings(const SignInSettings &settings);

} // namespace mdash
