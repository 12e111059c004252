#pragma once

#include "features/identity/people/peoplefeature.h"
#include "features/signin/settings/signinsettingsstore.h"
#include "features/signin/settings/signinwarnings.h"
#include "platform/secrets/secretsfeature.h"

namespace mdash {

struct SignInSettingsWorker final : WorkerPart
{
    using Dependencies = Uses<SecretsWorker>;
    SignInSettingsWorker(WorkerBase &worker, Dependencies deps) : database(worker.database), store(database, deps.get<SecretsWorker>().box)
    {}

    Database &database;
    SignInSettingsStore store;
};

/// Holds the effective sign-in settings, keeps PeopleNode::signInPolicy in step with them, and reports their problems.
struct SignInSettingsNode final : NodePartWithWorker<SignInSettingsWorker>
{
    using Dependencies = Uses<SecretsNode, PeopleNode>;
    SignInSettingsNode(NodeBase &node, Dependencies deps);

    /// The pointer changes only when the settings do. Any thread.
    [[nodiscard]] std::shared_ptr<const SignInSettings> current() const;
    /// Reads the stored settings and the files that the settings name. A failed read is repeated in the background. Any thread.
    Result<void> reload(Database &database);

    Result<void> onSchema(Database &database) override { return reload(database); }
    void follow(EventBus &bus) override;
    void attach(PostTo<Worker> post) override { m_post = std::move(post); }
    Result<void> start() override;
    void stop() override { m_isRunning = false; }
    void tick() override;
    void forget() override { m_isStale = true; }

private:
    void apply(const StoredMethods &stored, const SignInAccounts &accounts);
    void reloadIfStale();
    void reportWarnings();

    NodeBase &m_node;
    KeyRing &m_keys;
    CurrentSignInPolicy &m_policy;
    PostTo<Worker> m_post;
    std::atomic<bool> m_isRunning{false}, m_isStale{false}, m_isReloadPosted{false};
    std::mutex m_reloading; // so that an older read never replaces a newer one

    mutable std::mutex m_mutex;
    std::shared_ptr<const SignInSettings> m_current; // guarded by m_mutex
    std::vector<SignInWarning> m_warnings; // guarded by m_mutex

    // Main thread:
    const EventBus *m_startingBus = nullptr; // null once it delivers events
    std::vector<SignInWarning> m_reported;
    unsigned m_ticks = 0;
};

/// For code that has no worker.
[[nodiscard]] Result<StoredMethods> readStoredMethods(Database &database, KeyRing &keys);

} // namespace mdash
