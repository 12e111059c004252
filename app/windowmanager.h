#pragma once

#include "commandline.h"
#include "models/traynotifier.h"
#include "opencluster.h"
#include "shell/appearance.h"

namespace mdash::console {

class ClustersWindow;
class Tray;

/// Owns the application's windows: the cluster list, one window per open cluster, and the tray icon.
class WindowManager final : public QObject
{
    Q_OBJECT

public:
    /// @p folder is the settings directory.
    WindowManager(Command command, const QString &folder);
    ~WindowManager() override;

    /// Opens the cluster named on the command line. Without one, opens the last used cluster unless it is production, or else the cluster
    /// list. Returns the opened cluster, or null.
    [[nodiscard]] Result<OpenCluster *> start();
    /// Opens or raises the window of @p profile. The secret in @p typed is empty unless the user entered one.
    void open(const Profile &profile, const Credentials &typed);
    /// Ends all sessions. Takes at most one second.
    void signOut();

private:
    [[nodiscard]] Result<std::optional<Profile>> wantedProfile();
    [[nodiscard]] Result<Profile> profileOf(const PageUrl &url);
    [[nodiscard]] OpenCluster *find(const QString &id) const;
    [[nodiscard]] Result<OpenCluster *> add(Profile profile);
    /// Prompts for the passphrase of the profile's private key, and opens @p profile directly if the keychain has it.
    void unlock(const Profile &profile, const Credentials &typed, const Error &locked);
    void listOpen();
    void present(OpenCluster &cluster);
    void connectWindow(OpenCluster &cluster);
    void follow(const PageUrl &url, MainWindow &from);
    void onClosed(OpenCluster &cluster);
    void end(OpenCluster &cluster);
    void startWatching();
    void showTray();
    void onPolled(const std::vector<ProbeResult> &probes);
    ClustersWindow &showClusters();

    Command m_command;
    Preferences m_preferences;
    Appearance m_appearance;
    std::optional<PageUrl> m_rejected; // rejected link to a production cluster; followed when the user opens that cluster
    ProfileStore m_store;
    Keychain m_keychain;
    std::vector<std::unique_ptr<OpenCluster>> m_open, m_ending;
    ClusterMonitor m_monitor;
    TrayNotifier m_notifier;
    std::vector<ProbeResult> m_probes;
    std::unique_ptr<ClustersWindow> m_clusters; // created on first use, like m_tray
    std::unique_ptr<Tray> m_tray;
    bool m_hasTray = false;
};

} // namespace mdash::console
