#pragma once

#include "client/requestscope.h"
#include "models/dashboardrows.h"
#include "models/writerequests.h"
#include "widgets/page.h"

class QSplitter;
class QStackedWidget;

namespace mdash::console {

class TrashPane;
class DashboardDetail;
class DeletionBar;
class FilterBar;
class FolderBar;
class GrantsPane;
class ImportPane;
class MoveBar;
class RowsView;

/// The tree of folders and dashboards, with preview, editing, import, export, move and delete.
class DashboardsPage final : public Page
{
    Q_OBJECT

public:
    /// If @p draftsFolder is empty, drafts are lost when the page is destroyed.
    DashboardsPage(ClusterClient &client, Jobs &jobs, const QString &draftsFolder, QWidget *parent = nullptr);

    void refresh() override;
    void refreshBadge() override;
    /// @p object is the uid of a dashboard or folder.
    void showObject(const QString &object) override;
    [[nodiscard]] QStringList unsavedChanges() const override;

    /// Starts an import preview of the files and directories in @p paths.
    void importFrom(const QStringList &paths, const std::optional<QString> &folderUid = {});
    void exportTree(const QString &directory, bool isAll);

protected:
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    QAction *action(const QString &text, const QString &iconName, std::function<void()> run);
    [[nodiscard]] QAction *menuOf(const QString &text, const QString &iconName, const QList<QAction *> &actions);
    void createActions();
    void createFileActions();
    void createFolderActions();
    void connectParts();
    void connectDrafts();
    /// Shows @p pane instead of the tree. Null shows the tree again.
    void showInstead(const QWidget *pane);
    void fetchHits(int page, std::vector<ContentHit> before);
    void apply(std::vector<ContentHit> hits);
    void countRules();
    void showTree();
    void showBadge();
    void selectRequested();
    void followFilter();
    void onSelection();
    void choosePaths(const QString &title, bool isDirectory, std::function<void(const QStringList &)> chosen);
    void exportOne(bool isForSharing);
    /// The selected dashboards, including those in selected folders.
    [[nodiscard]] std::vector<ContentHit> selectedDashboards() const;
    /// The selected dashboards and folders that are not inside another selected folder.
    [[nodiscard]] std::vector<ContentHit> selectedTops() const;

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_tree;
    FilterBar *m_bar = nullptr;
    Banner *m_drafts;
    FolderBar *m_naming;
    MoveBar *m_move;
    DeletionBar *m_deletion;
    QSplitter *m_splitter;
    RowsView *m_view;
    QStackedWidget *m_side;
    DashboardDetail *m_detail;
    GrantsPane *m_folderGrants;
    ImportPane *m_import;
    TrashPane *m_trash;
    QList<QAction *> m_onOne, m_onFolder, m_onDashboards, m_onAny;
    RequestScope m_searches;
    std::vector<ContentHit> m_hits;
    QHash<QString, qint64> m_ruleCounts; // by folder uid
    QStringList m_uncounted; // uids of the folders whose rules are counted next
    QString m_pendingSelection; // requested by showObject(); kept until it is listed or the user selects another row
    QSet<QString> m_openFolders; // row keys; the view loses the expansion of rows that a filter hides
    std::optional<QStringList> m_openBeforeFilter; // folder keys; nullopt while no filter is active
    QString m_offered; // uid of a draft recovered from disk
    bool m_isDetailReady = false, m_hasHits = false, m_isUpdating = false;
};

} // namespace mdash::console
