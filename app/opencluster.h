#pragma once

#include "client/keychain.h"
#include "client/knownnodes.h"
#include "client/profilestore.h"
#include "shell/mainwindow.h"

namespace mdash::console {

/// An open cluster with its client, window and pages. None of these is shared with another cluster.
class OpenCluster final : public QObject
{
    Q_OBJECT

public:
    OpenCluster(Profile profile, const std::optional<QSslConfiguration> &tls, ProfileStore &store, Keychain &keychain,
                Preferences &preferences);

    /// Connects with the secret from the command line, which is never stored. Without one, uses the keychain, or the window prompts for it.
    void start(const Credentials &given);
    /// Signs in with credentials that the user entered. On success, saves the user in the profile, and the secret in the keychain if
    /// requested.
    void signIn(const Credentials &typed);
    /// Records that the profile was edited. The window keeps using the old profile.
    void markOutdated() { m_isOutdated = true; }

    [[nodiscard]] bool isOutdated() const { return m_isOutdated; }
    [[nodiscard]] const Profile &profile() const { return m_profile; }
    [[nodiscard]] ClusterClient &client() { return m_client; }
    [[nodiscard]] WriteGuard &guard() { return m_guard; }
    [[nodiscard]] ClusterStatusFeed &statusFeed() { return m_statusFeed; }
    [[nodiscard]] Jobs &jobs() { return m_jobs; }
    [[nodiscard]] MainWindow &window() { return m_window; }

private:
    void remember();
    void rememberAddresses();
    void rememberPlainHttp();

    Profile m_profile;
    ProfileStore &m_store;
    Keychain &m_keychain;
    KnownNodes m_knownNodes;
    std::optional<Credentials> m_typed; // held until the cluster accepts them
    bool m_isOutdated = false;
    ClusterClient m_client;
    WriteGuard m_guard;
    ClusterStatusFeed m_statusFeed;
    Jobs m_jobs;
    MainWindow m_window;
};

} // namespace mdash::console
