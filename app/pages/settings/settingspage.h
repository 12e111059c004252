#pragma once

#include "client/clusternews.h"
#include "client/keychain.h"
#include "pages/settings/settingrows.h"
#include "shell/preferences.h"
#include "widgets/page.h"

class QLabel;
class QTabWidget;

namespace mdash::console {

class RowsView;

/// The settings of the cluster's nodes, to read, and those of this program, to choose. Its objects are settings: `section.key`.
class SettingsPage final : public Page
{
    Q_OBJECT

public:
    SettingsPage(ClusterClient &client, ClusterNews &news, Preferences &preferences, Keychain &keychain, QWidget *parent = nullptr);

    void refresh() override;
    void showObject(const QString &object) override;
    void showFiltered(const QString &filter) override;

private:
    [[nodiscard]] QWidget *makeTable();
    void followNews();
    void askTheNode();
    void list(const NodeSettingsReport &compared, const QString &sentence);

    ClusterClient &m_client;
    ClusterNews &m_news;
    KeyedModel m_settings;
    QTabWidget *m_tabs;
    RowsView *m_view;
    QLabel *m_whose;
    QString m_wanted; // to select when it is there
    bool m_waitsForNews = false;
};

} // namespace mdash::console
