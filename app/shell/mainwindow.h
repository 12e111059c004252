#pragma once

#include "client/clusternews.h"
#include "client/profile.h"
#include "client/writeguard.h"
#include "models/jobs.h"
#include "shell/looks.h"
#include "widgets/page.h"

#include <QMainWindow>

class QLabel;
class QStackedWidget;

namespace mdash::console {

class Banner;
class ConnectPanel;
class Navigation;
class StateLabel;

/// The window around the pages: where one goes, how it stands with the cluster, what runs. Knows no page by name.
class MainWindow final : public QMainWindow
{
    Q_OBJECT

public:
    MainWindow(const Profile &profile, ClusterClient &client, WriteGuard &guard, ClusterNews &news, Jobs &jobs, Looks &looks);

    /// In the order of the navigation. The window owns it.
    void add(Page *page);
    /// Shows the page with that id; the first one if there is none.
    void go(const QString &id);
    [[nodiscard]] Page *page(const QString &id) const;
    [[nodiscard]] ConnectPanel &connectPanel() { return *m_connect; }
    /// Says above the page what went wrong outside the cluster, until it is dismissed.
    void notify(const QString &sentence);

Q_SIGNALS:
    void clustersWanted();
    void closed();

protected:
    void showEvent(QShowEvent *event) override;
    void closeEvent(QCloseEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void makeMenus();
    void makeLooksMenu(QMenu &menu);
    void makeLanguageMenu(QMenu &menu);
    void chooseLanguage(const QString &tag);
    void makeToolBar(const Profile &profile);
    void makeJobs();
    void makeStatusBar();
    void listen();
    void refresh();
    void follow();
    void followNews();
    void openPalette();
    void back(int steps);
    QAction *act(QMenu &menu, const QString &text, const QKeySequence &keys, std::function<void()> run);

    ClusterClient &m_client;
    WriteGuard &m_guard;
    ClusterNews &m_news;
    Jobs &m_jobs;
    Looks &m_looks;
    Navigation *m_navigation;
    QStackedWidget *m_stack;
    ConnectPanel *m_connect;
    Banner *m_trouble, *m_notice;
    QTimer m_clock, m_patience; // a short search is not worth a sentence
    QMenu *m_goMenu = nullptr;
    StateLabel *m_node = nullptr;
    QLabel *m_version = nullptr, *m_user = nullptr, *m_age = nullptr, *m_zone = nullptr;
    QStringList m_history; // ids of pages; m_place is where one stands in it
    qsizetype m_place = -1;
    QString m_otherVersion; // a sentence, if the node's release is not this program's
    bool m_wasOnline = false;
};

} // namespace mdash::console
