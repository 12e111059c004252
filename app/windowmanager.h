#pragma once

#include "commandline.h"
#include "models/alarms.h"
#include "opencluster.h"
#include "shell/appearance.h"

namespace mdash::console {

class ClustersWindow;
class Tray;

/// The windows of one run: the list of clusters, one for each that is open, and the tray.
class Desk final : public QObject
{
    Q_OBJECT

public:
    /// @p folder holds the settings.
    Desk(Command command, const QString &folder);
    ~Desk() override;

    /// Opens what the command names; else the cluster that was opened last, unless it is production; else the list. Returns the cluster,
    /// or null.
    [[nodiscard]] Result<OpenCluster *> start();
    /// Brings up the window of @p profile. The secret is empty unless it was typed.
    void open(const Profile &profile, const Credentials &typed);
    /// Ends all sessions; takes at most a second.
    void signOut();

private:
    [[nodiscard]] Result<std::optional<Profile>> wantedProfile();
    [[nodiscard]] Result<Profile> profileOf(const PageAddress &address);
    [[nodiscard]] OpenCluster *find(const QString &id) const;
    [[nodiscard]] Result<OpenCluster *> add(Profile profile);
    /// Opens @p profile once the keychain has given its key's passphrase, or asks for that.
    void unlock(const Profile &profile, const Credentials &typed, const Error &locked);
    void listOpen();
    void present(OpenCluster &cluster);
    void connectWindow(OpenCluster &cluster);
    void follow(const PageAddress &address, MainWindow &from);
    void onClosed(OpenCluster &cluster);
    void end(OpenCluster &cluster);
    void startWatching();
    void showTray();
    void onLooked(const std::vector<Sighting> &sightings);
    ClustersWindow &showClusters();

    Command m_command;
    Preferences m_preferences;
    Appearance m_appearance;
    std::optional<PageAddress> m_refused; // of production: shown when a person opens that cluster
    ProfileStore m_store;
    Keychain m_keychain;
    std::vector<std::unique_ptr<OpenCluster>> m_open, m_ending;
    Lookout m_lookout;
    Alarms m_alarms;
    std::vector<Sighting> m_sightings;
    std::unique_ptr<ClustersWindow> m_clusters; // made when first needed, as is the tray
    std::unique_ptr<Tray> m_tray;
    bool m_hasTray = false;
};

} // namespace mdash::console
