#pragma once

#include "client/clusterstatusfeed.h"
#include "client/keychain.h"
#include "pages/settings/settingrows.h"
#include "shell/preferences.h"
#include "widgets/page.h"

class QCheckBox;
class QLabel;
class QTabWidget;

namespace mdash::console {

class FilterBar;
class RowsView;

/// The read-only settings of the cluster's nodes, and the console's editable preferences. The page's objects are settings, as
/// `section.key`.
class SettingsPage final : public Page
{
    Q_OBJECT

public:
    SettingsPage(ClusterClient &client, ClusterStatusFeed &statusFeed, Preferences &preferences, Keychain &keychain,
                 QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override;
    void showObject(const QString &object) override;
    void showFiltered(const QString &filter) override;

private:
    [[nodiscard]] QWidget *createTable();
    void followStatus();
    void fetchFromNode();
    void showRows();
    void list(const NodeSettingsReport &compared, const QString &message);

    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    KeyedModel m_settings;
    QTabWidget *m_tabs;
    RowsView *m_view;
    QLabel *m_whose;
    FilterBar *m_filter = nullptr;
    QCheckBox *m_showsAll = nullptr;
    NodeSettingsReport m_compared;
    QString m_pendingSelection; // setting to select once it is listed
    bool m_waitsForStatus = false;
};

} // namespace mdash::console
