#pragma once

#include "client/clusternews.h"
#include "models/jobs.h"
#include "shell/looks.h"
#include "widgets/page.h"

#include <QMainWindow>

class QLabel;
class QStackedWidget;
class QToolButton;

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
    MainWindow(ClusterClient &client, ClusterNews &news, Jobs &jobs, Looks &looks);

    /// In the order of the navigation. The window owns it.
    void add(Page *page);
    /// Shows the page with that id; the first one if there is none.
    void go(const QString &id);
    [[nodiscard]] Page *page(const QString &id) const;
    [[nodiscard]] ConnectPanel &connectPanel() { return *m_connect; }

protected:
    void changeEvent(QEvent *event) override;

private:
    void makeMenus();
    void makeLooksMenu(QMenu &menu);
    void makeLanguageMenu(QMenu &menu);
    void chooseLanguage(const QString &tag);
    void makeToolBar();
    void makeJobs();
    void makeStatusBar();
    void refresh();
    void follow();
    void followNews();
    void listNodes();
    void openPalette();
    void back(int steps);
    QAction *act(QMenu &menu, const QString &text, const QKeySequence &keys, std::function<void()> run);

    ClusterClient &m_client;
    ClusterNews &m_news;
    Jobs &m_jobs;
    Looks &m_looks;
    Navigation *m_navigation;
    QStackedWidget *m_stack;
    ConnectPanel *m_connect;
    Banner *m_trouble;
    QTimer m_clock, m_patience; // a short search is not worth a sentence
    QMenu *m_goMenu = nullptr;
    QToolButton *m_nodeButton = nullptr;
    StateLabel *m_health = nullptr, *m_node = nullptr;
    QLabel *m_cluster = nullptr, *m_version = nullptr, *m_user = nullptr, *m_age = nullptr, *m_zone = nullptr;
    QStringList m_history; // ids of pages; m_place is where one stands in it
    qsizetype m_place = -1;
    QString m_otherVersion; // a sentence, if the node's release is not this program's
    bool m_wasOnline = false;
};

} // namespace mdash::console
