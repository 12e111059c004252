#pragma once

#include "client/clusterstatusfeed.h"
#include "client/profile.h"
#include "client/routepermissions.h"
#include "client/writeguard.h"
#include "models/clientlog.h"
#include "models/jobs.h"
#include "shell/activetable.h"
#include "shell/focusreturn.h"
#include "shell/history.h"
#include "shell/layouts.h"
#include "shell/refreshscheduler.h"
#include "shell/windowsearch.h"

#include <QMainWindow>

namespace mdash::console {

class ConnectPanel;
class Navigation;
class OrganisationButton;
class Receipt;
class StatusLine;

/// The window around the pages, with navigation, cluster status and jobs. It does not depend on any specific page.
class MainWindow final : public QMainWindow
{
    Q_OBJECT

public:
    MainWindow(const Profile &profile, ClusterClient &client, WriteGuard &guard, ClusterStatusFeed &statusFeed, Jobs &jobs,
               Preferences &preferences, PageSource pages);

    /// Shows the page @p id, or the first page if the id is unknown.
    void go(const QString &id) { visit({.page = id}); }
    /// Navigates to @p url, ignoring the profile that it names.
    void visit(const PageUrl &url);
    [[nodiscard]] PageUrl url() const;
    /// The navigation's instance of the page @p id, or the first page if the id is unknown.
    [[nodiscard]] Page *page(const QString &id) { return &m_pageRegistry.page(id); }
    [[nodiscard]] PageRegistry &pageRegistry() { return m_pageRegistry; }
    [[nodiscard]] WindowSearch &search() { return m_search; }
    [[nodiscard]] RefreshScheduler &clock() { return m_clock; }
    [[nodiscard]] Layouts &layouts() { return *m_layouts; }
    [[nodiscard]] ConnectPanel &connectPanel() { return *m_connect; }
    /// Shows a local error below the page until the user dismisses it.
    void notify(const QString &message);
    void saveSupportBundle(const QString &path);

Q_SIGNALS:
    void clustersRequested();
    /// Emitted for a link to another profile.
    void urlRequested(const mdash::console::PageUrl &url);
    void activated();
    void closed();

protected:
    void showEvent(QShowEvent *event) override;
    void closeEvent(QCloseEvent *event) override;
    bool focusNextPrevChild(bool isNext) override;
    void keyPressEvent(QKeyEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    /// Returns the dock of the navigation.
    QDockWidget &createCentre(WriteGuard &guard, ClusterStatusFeed &statusFeed);
    void createToolBar(const Profile &profile, WriteGuard &guard, ClusterStatusFeed &statusFeed);
    void createDocks();
    void connectWindowCommands(WriteGuard &guard);
    void connectNavigationCommands();
    void listen(ClusterStatusFeed &statusFeed);
    void adopt(Page *page, int rank);
    void renewPages();
    void navigateTo(const PageUrl &url, bool inTab);
    void guardPage(const QString &id, int rank);
    void followConnection();
    void followNavigation();
    void showStatus();

    Profile m_profile;
    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    Jobs &m_jobs;
    ClientLog m_log;
    Preferences &m_preferences;
    PageRegistry m_pageRegistry;
    Navigation *m_navigation;
    PageTabs *m_tabs;
    ConnectPanel *m_connect;
    Receipt *m_receipt;
    QString m_followedPage;
    OrganisationButton *m_organisation = nullptr;
    StatusLine *m_status;
    WindowMenus m_menus;
    RefreshScheduler m_clock;
    ActiveTable m_table;
    WindowSearch m_search;
    RoutePermissions m_routes{m_client};
    NavigationHistory m_history;
    FocusReturn m_focusReturn{*this};
    QSet<int> m_listedRanks; // ranks of the pages already added to the navigation and menus
    std::unique_ptr<Layouts> m_layouts; // created after the docks
    std::optional<ConnectionState> m_followed;
    bool m_wasOnline = false;
    bool m_isAtDefaultPage = false; // the current page was not chosen by the user
};

} // namespace mdash::console
