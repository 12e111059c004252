// The actions of DashboardsPage.
#include "models/dashboardexport.h"
#include "models/dashboardtext.h"
#include "pages/dashboards/dashboarddetail.h"
#include "pages/dashboards/dashboardsharing.h"
#include "pages/dashboards/dashboardspage.h"
#include "pages/dashboards/deletionbar.h"
#include "pages/dashboards/folderbar.h"
#include "pages/dashboards/importpane.h"
#include "pages/dashboards/movebar.h"
#include "pages/dashboards/trashpane.h"
#include "pages/dashboards/treedragging.h"
#include "widgets/browserlink.h"
#include "widgets/buttons.h"
#include "widgets/filechoice.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QDragEnterEvent>
#include <QFileDialog>
#include <QMenu>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

QAction *DashboardsPage::action(const QString &text, const QString &iconName, std::function<void()> run)
{
    auto *action = new QAction(icon(iconName), text, this);
    connect(action, &QAction::triggered, this, std::move(run));
    addAction(action);
    return action;
}

QAction *DashboardsPage::menuOf(const QString &text, const QString &iconName, const QList<QAction *> &actions)
{
    auto *menu = new QMenu(this);
    menu->addActions(actions);
    auto *opener = new QAction(icon(iconName), text, this);
    opener->setMenu(menu);
    return opener;
}

void DashboardsPage::createFileActions()
{
    const auto importing = [this](const QString &text, bool isDirectory) {
        return action(text, isDirectory ? u"folder"_s : u"file-text"_s, [this, isDirectory] {
            choosePaths(tr("Import dashboards"), isDirectory, [this](const QStringList &paths) { importFrom(paths); });
        });
    };
    const auto exporting = [this](const QString &text, bool isAll) {
        return action(text, u"folder"_s, [this, isAll] {
            choosePaths(tr("Export to a directory"), true, [this, isAll](const QStringList &paths) { exportTree(paths.value(0), isAll); });
        });
    };
    m_onOne = {action(tr("Export as one file…"), u"file-text"_s, [this] { exportOne(false); }),
               action(tr("Export for sharing…"), u"share-2"_s, [this] { exportOne(true); })};
    m_onDashboards = {exporting(tr("Export the selection to a directory…"), false)};
    QAction *exports =
        menuOf(tr("Export"), u"download"_s, m_onOne + m_onDashboards + QList{exporting(tr("Export all to a directory…"), true)});
    addPageAction(exports);
    m_view->addRowAction(exports);
    addPageAction(
        primary(menuOf(tr("Import"), u"upload"_s, {importing(tr("Import files…"), false), importing(tr("Import a directory…"), true)})));
}

void DashboardsPage::createFolderActions()
{
    QAction *create = changesCluster(action(tr("New folder…"), u"folder-plus"_s, [this] {
        const auto tops = selectedTops();
        const ContentHit near = tops.empty() ? ContentHit() : tops.front();
        m_naming->promptForNew(isFolderHit(near) ? near.uid : near.folderUid.value_or(QString()), m_hits);
    }));
    QAction *rename = needsPermission(changesCluster(action(tr("Rename folder…"), u"pencil"_s,
                                                            [this] {
                                                                if (const auto tops = selectedTops(); !tops.empty())
                                                                    m_naming->promptForRename(tops.front());
                                                            })),
                                      u"folders:write"_s);
    rename->setShortcut(Qt::Key_F2);
    rename->setShortcutContext(Qt::WidgetShortcut);
    m_view->addAction(rename);
    m_onFolder = {rename};
    addPageAction(action(tr("Recently deleted"), u"archive-restore"_s, [this] { showInstead(m_trash); }));
    addPageAction(needsPermission(create, u"folders:create"_s));
}

void DashboardsPage::createActions()
{
    QAction *browse = action(tr("Open in browser"), u"external-link"_s, [this] {
        if (const auto tops = selectedTops(); !tops.empty())
            openInBrowser(m_client, m_jobs, tops.front().url);
    });
    QAction *relocate = needsPermission(
        changesCluster(action(tr("Move…"), u"folder-input"_s, [this] { m_move->prompt(selectedTops(), m_hits); })), u"dashboards:write"_s);
    QAction *remove =
        needsPermission(changesCluster(action(tr("Delete…"), u"trash-2"_s, [this] { m_deletion->prompt(selectedTops(), m_hits); })),
                        u"dashboards:delete"_s);
    remove->setShortcut(QKeySequence::Delete);
    remove->setShortcutContext(Qt::WidgetShortcut);
    m_view->addAction(remove);
    m_onAny = {browse, relocate, remove};
    QAction *edit = action(tr("Edit JSON"), u"code"_s, [this] { m_detail->showJson(); });
    m_onOne.append(edit);
    for (QAction *action : {browse, edit, m_onFolder.first(), relocate, destructive(remove)})
        m_bar->add(action);
    m_view->setDefaultAction(edit);
    const auto *dragging = new TreeDragging(*m_view);
    connect(dragging, &TreeDragging::filesDropped, this, [this](const QStringList &paths, const QString &uid) { importFrom(paths, uid); });
    connect(dragging, &TreeDragging::selectionDropped, this, [this, relocate](const QString &uid) {
        if (relocate->isEnabled())
            m_move->prompt(selectedTops(), m_hits, uid);
    });
    setAcceptDrops(true);
}

void DashboardsPage::choosePaths(const QString &title, bool isDirectory, std::function<void(const QStringList &)> chosen)
{
    auto *dialog = new QFileDialog(this, title, {}, isDirectory ? QString() : tr("Dashboards (*.json)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(isDirectory ? QFileDialog::Directory : QFileDialog::ExistingFiles);
    connect(dialog, &QFileDialog::filesSelected, this, std::move(chosen));
    dialog->open();
}

void DashboardsPage::dragEnterEvent(QDragEnterEvent *event)
{
    event->setDropAction(Qt::CopyAction);
    event->setAccepted(!TreeDragging::filesOf(*event).isEmpty());
}

void DashboardsPage::dropEvent(QDropEvent *event)
{
    event->setDropAction(Qt::CopyAction);
    event->accept();
    importFrom(TreeDragging::filesOf(*event));
}

void DashboardsPage::importFrom(const QStringList &paths, const std::optional<QString> &folderUid)
{
    showInstead(m_import);
    m_import->open(paths, folderUid);
}

void DashboardsPage::exportTree(const QString &directory, bool isAll)
{
    std::vector<ContentHit> dashboards = isAll ? m_hits : selectedDashboards();
    std::erase_if(dashboards, isFolderHit);
    std::vector<ContentHit> items = isAll ? std::vector{ContentHit{.title = directory, .type = u"dash-folder"_s}} : selectedTops();
    std::erase_if(items, std::not_fn(isFolderHit));
    items.insert(items.end(), dashboards.begin(), dashboards.end());
    if (!directory.isEmpty())
        runBatch(m_client, m_jobs, this, tr("Export %1 to %2").arg(titlesText(dashboards), directory),
                 treeExportRequests(items, DashboardFolders(m_hits), directory), {});
}

void DashboardsPage::exportOne(bool isForSharing)
{
    for (const ContentHit &one : selectedDashboards()) {
        chooseFileToWrite(this, tr("Export"), fileNameOf(one.title, one.uid), [this, one, isForSharing](const QString &path) {
            if (isForSharing)
                return exportForSharing(m_client, m_jobs, one, path);
            runBatch(m_client, m_jobs, this, tr("Export %1 to %2").arg(one.title, path), {fileExportRequest(one, path)}, {});
        });
    }
}

} // namespace mdash::console
