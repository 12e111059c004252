#pragma once

#include "client/keychain.h"
#include "client/profilestore.h"
#include "models/profilerows.h"
#include "models/traynotifier.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QPushButton;

namespace mdash::console {

class Banner;
class ProfileForm;
class RowsView;

/// Lists all clusters with their status. Edits, tests and opens the selected profile, and imports and exports profiles.
class ClustersWindow final : public QWidget
{
    Q_OBJECT

public:
    ClustersWindow(ProfileStore &store, Keychain &keychain);

    void showProbeResults(const std::vector<ProbeResult> &probes, const std::vector<DesktopNotification> &active, bool hasTray);
    /// Shows the status of the clusters that have an open window. @p open is keyed by profile id.
    void showOpen(const QHash<QString, OpenFacts> &open);
    /// Selects the profile @p id, shows @p message and focuses the passphrase field.
    void promptForPassphrase(const QString &id, const QString &message);
    void showError(const QString &message);
    void importFrom(const QString &path);
    void exportTo(const QString &path);

Q_SIGNALS:
    /// The secret is empty unless the user entered one.
    void openRequested(const mdash::console::Profile &profile, const mdash::console::Credentials &credentials);
    void browserSignInRequested(const mdash::console::Profile &profile);
    /// The profile was changed or removed.
    void edited(const QString &id);

private:
    QWidget *createList();
    QWidget *createEditor();
    QPushButton *addButton(QBoxLayout &row, const QString &name, const QString &text, std::function<void()> run);
    void chooseImport();
    void list();
    void edit(const QString &id);
    std::optional<Profile> save();
    void keepPassphrase(const std::optional<Profile> &before, const Profile &stored);
    [[nodiscard]] Secret passphraseOf(const Profile &profile) const;
    void open();
    void openWithBrowser();
    void test();
    void runTest(const Profile &profile, const Credentials &credentials);
    void confirmRemove();
    void remove();

    ProfileStore &m_store;
    Keychain &m_keychain;
    std::vector<ProbeResult> m_probes;
    QHash<QString, OpenFacts> m_open;
    QHash<QString, Profile> m_drafts; // unsaved edits, by profile id
    KeyedModel m_profiles, m_steps;
    Banner *m_alarm, *m_note;
    RowsView *m_list, *m_stepsView;
    ProfileForm *m_form;
    QLabel *m_title;
    QPushButton *m_firstImport = nullptr; // shown while the list is hidden
    std::unique_ptr<QObject> m_test; // context object of the running test
};

} // namespace mdash::console
