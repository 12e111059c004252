#pragma once

#include "models/dashboardrows.h"
#include "models/orders.h"
#include "widgets/page.h"

class QSplitter;

namespace mdash::console {

class DashboardDetail;
class DeletionBar;
class FilterBar;
class ImportPane;
class MoveBar;
class RowsView;

/// Dashboards by folder: look at one, edit, import, export, move, delete.
class DashboardsPage final : public Page
{
    Q_OBJECT

public:
    DashboardsPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    /// The uid of a dashboard.
    void showObject(const QString &object) override;

    /// Begins the dry run of files and directories.
    void importFrom(const QStringList &paths);
    void exportTree(const QString &directory, bool isAll);

protected:
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    QAction *act(const QString &text, const QString &iconName, std::function<void()> run);
    void makeActs(FilterBar &bar);
    void makeFileActs(FilterBar &bar);
    void askForHits(int page, std::vector<ContentHit> before);
    void take(std::vector<ContentHit> hits);
    void showTree();
    void onSelection();
    void choosePaths(const QString &title, bool isDirectory, std::function<void(const QStringList &)> chosen);
    void exportOne();
    void openInBrowser();
    /// Selected dashboards, and those in selected folders.
    [[nodiscard]] std::vector<ContentHit> selectedDashboards() const;
    /// Selected dashboards and folders that are in no selected folder.
    [[nodiscard]] std::vector<ContentHit> selectedTops() const;

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_tree;
    FilterBar *m_bar = nullptr;
    MoveBar *m_move;
    DeletionBar *m_deletion;
    QSplitter *m_splitter;
    RowsView *m_view;
    DashboardDetail *m_detail;
    ImportPane *m_import;
    QList<QAction *> m_onOne, m_onDashboards, m_onAny;
    std::vector<ContentHit> m_hits;
    QString m_wanted; // by showObject(), until it is listed or another is selected
    bool m_isDetailReady = false, m_hasHits = false, m_isUpdating = false;
};

} // namespace mdash::console
