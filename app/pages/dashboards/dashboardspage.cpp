#include "pages/dashboards/dashboardspage.h"

#include "models/dashboardexport.h"
#include "models/dashboardtext.h"
#include "pages/dashboards/dashboarddetail.h"
#include "pages/dashboards/deletionbar.h"
#include "pages/dashboards/importpane.h"
#include "pages/dashboards/movebar.h"
#include "widgets/filechoice.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QDesktopServices>
#include <QDragEnterEvent>
#include <QFileDialog>
#include <QMenu>
#include <QMimeData>
#include <QScopedValueRollback>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// The view's own setCurrentIndex() adds to the selection while Ctrl is held.
void selectAlone(RowsView &view, const QModelIndex &row)
{
    view.selectionModel()->setCurrentIndex(row, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

} // namespace

DashboardsPage::DashboardsPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"dashboards"_s, tr("Dashboards"), tr("Content"), u"layout-dashboard"_s}, parent), m_client(client), m_jobs(jobs),
      m_tree(dashboardColumns()), m_move(new MoveBar(client, jobs, this)), m_deletion(new DeletionBar(client, jobs, this)),
      m_splitter(new QSplitter(this)), m_view(new RowsView(m_tree, m_splitter)), m_detail(new DashboardDetail(client, jobs, m_splitter)),
      m_import(new ImportPane(client, jobs, this))
{
    m_bar = new FilterBar(*m_view, tr("Filter, such as tag:linux node"), this);
    makeFileActs(*m_bar);
    makeActs(*m_bar);
    m_view->setRootIsDecorated(true);
    m_view->setWideColumn(0);
    m_view->setAccessibleName(tr("Dashboards"));
    m_view->setEmptyText(tr("No dashboards. Import one, or drop its file here."));
    m_splitter->setStretchFactor(1, 1);
    m_splitter->setSizes({340, 900});
    m_splitter->setChildrenCollapsible(false);
    m_import->hide();
    for (QWidget *part : std::initializer_list<QWidget *>{m_bar, m_move, m_deletion})
        body().addWidget(part);
    body().addWidget(m_splitter, 1);
    body().addWidget(m_import, 1);
    connect(m_view, &RowsView::selectionMoved, this, &DashboardsPage::onSelection);
    connect(m_detail, &DashboardDetail::ready, this, [this] {
        if (!std::exchange(m_isDetailReady, true))
            setReady();
    });
    connect(m_detail, &DashboardDetail::draftsChanged, this, &DashboardsPage::showTree, Qt::QueuedConnection);
    connect(m_detail, &DashboardDetail::saved, this, &DashboardsPage::refresh);
    connect(m_move, &MoveBar::done, this, &DashboardsPage::refresh);
    connect(m_deletion, &DeletionBar::done, this, &DashboardsPage::refresh);
    connect(m_import, &ImportPane::imported, this, &DashboardsPage::refresh);
    connect(m_import, &ImportPane::closed, m_import, &QWidget::hide);
    connect(m_import, &ImportPane::closed, m_splitter, &QWidget::show);
    connect(m_import, &ImportPane::closed, m_bar, &QWidget::show);
    setAcceptDrops(true);
    onSelection();
}

QAction *DashboardsPage::act(const QString &text, const QString &iconName, std::function<void()> run)
{
    auto *action = new QAction(icon(iconName), text, this);
    connect(action, &QAction::triggered, this, std::move(run));
    addAction(action);
    return action;
}

void DashboardsPage::makeFileActs(FilterBar &bar)
{
    const auto addMenu = [&](const QString &text, const QString &iconName, const QList<QAction *> &actions) {
        auto *menu = new QMenu(this);
        menu->addActions(actions);
        auto *opener = new QAction(icon(iconName), text, this);
        opener->setMenu(menu);
        bar.add(opener);
    };
    const auto importing = [this](const QString &text, bool isDirectory) {
        return act(text, isDirectory ? u"folder"_s : u"file-text"_s, [this, isDirectory] {
            choosePaths(tr("Import dashboards"), isDirectory, [this](const QStringList &paths) { importFrom(paths); });
        });
    };
    const auto exporting = [this](const QString &text, bool isAll) {
        return act(text, u"folder"_s, [this, isAll] {
            choosePaths(tr("Export into a folder"), true, [this, isAll](const QStringList &paths) { exportTree(paths.value(0), isAll); });
        });
    };
    m_onOne.append(act(tr("Export as one file…"), u"file-text"_s, [this] { exportOne(); }));
    m_onDashboards.append(exporting(tr("Export the selection as a folder tree…"), false));
    addMenu(tr("Import"), u"download"_s, {importing(tr("Import files…"), false), importing(tr("Import a folder tree…"), true)});
    addMenu(tr("Export"), u"save"_s, {m_onOne.back(), m_onDashboards.back(), exporting(tr("Export all as a folder tree…"), true)});
}

void DashboardsPage::makeActs(FilterBar &bar)
{
    QAction *browse = act(tr("Open in the browser"), u"external-link"_s, [this] { openInBrowser(); });
    QAction *relocate = changesCluster(act(tr("Move…"), u"arrow-right"_s, [this] { m_move->ask(selectedTops(), m_hits); }));
    QAction *remove = changesCluster(act(tr("Delete…"), u"trash-2"_s, [this] { m_deletion->ask(selectedDashboards()); }));
    remove->setShortcut(QKeySequence::Delete);
    remove->setShortcutContext(Qt::WidgetShortcut);
    m_view->addAction(remove);
    m_onAny = {browse, relocate};
    m_onDashboards.append(remove);
    for (QAction *action : {browse, relocate, remove})
        bar.add(action);
}

void DashboardsPage::refresh()
{
    askForHits(1, {});
    m_detail->refresh();
}

void DashboardsPage::askForHits(int page, std::vector<ContentHit> before)
{
    constexpr std::size_t perPage = 5'000;
    const auto onHits = [this, page, before = std::move(before)](const Result<std::vector<ContentHit>> &hits) {
        if (!hits)
            return setFailed(hits.error());
        std::vector<ContentHit> all = before;
        all.insert(all.end(), hits->begin(), hits->end());
        hits->size() == perPage &&page < 10 ? askForHits(page + 1, std::move(all)) : take(std::move(all));
    };
    m_client.ask<std::vector<ContentHit>>({.path = u"/api/search?limit=%1&page=%2"_s.arg(perPage).arg(page)}, this, onHits);
}

void DashboardsPage::take(std::vector<ContentHit> hits)
{
    const bool isFirst = m_tree.rowCount() == 0;
    if (!std::exchange(m_hasHits, true) || hits != m_hits) {
        m_hits = std::move(hits);
        m_import->follow(m_hits);
        showTree();
    }
    if (isFirst)
        m_view->expandToDepth(0);
    if (const auto first = std::ranges::find_if_not(m_hits, isFolderHit); isFirst && m_wanted.isEmpty() && first != m_hits.end())
        m_wanted = first->uid;
    if (!m_wanted.isEmpty())
        showObject(QString(m_wanted));
    if (m_detail->uid().isEmpty() || m_isDetailReady)
        setReady();
}

/// A draft keeps its row when its dashboard is deleted, and the open dashboard stays open when it goes to another folder.
void DashboardsPage::showTree()
{
    std::vector<ContentHit> hits = m_hits;
    QStringList drafted;
    for (const ContentHit &draft : m_detail->drafted()) {
        drafted.append(draft.uid);
        if (std::ranges::count(m_hits, draft.uid, &ContentHit::uid) == 0)
            hits.push_back(draft);
    }
    const QStringList selected = m_view->selectedKeys();
    {
        const QScopedValueRollback updating(m_isUpdating, true);
        m_tree.setRows(dashboardRows(hits, drafted));
        if (m_view->selectedKeys() != selected)
            selectAlone(*m_view, m_view->rows().mapFromSource(m_tree.find(u"dashboard/"_s + m_detail->uid())));
    }
    if (!m_tree.find(u"dashboard/"_s + m_detail->uid()).isValid())
        m_detail->open({});
    if (m_view->selectedKeys() != selected)
        onSelection();
    const QString count = QString::number(std::ssize(m_hits) - std::ranges::count_if(m_hits, isFolderHit));
    Q_EMIT badgeChanged(drafted.isEmpty() ? Badge{count} : Badge{QString::number(drafted.size()), State::Info, {}, int(drafted.size())});
}

void DashboardsPage::showObject(const QString &object)
{
    const QModelIndex row = m_view->rows().mapFromSource(m_tree.find(u"dashboard/"_s + object));
    m_wanted = row.isValid() ? QString() : object;
    if (row.isValid()) {
        selectAlone(*m_view, row);
        m_view->scrollTo(row);
    }
}

std::vector<ContentHit> DashboardsPage::selectedTops() const
{
    std::vector<ContentHit> tops;
    for (const QModelIndex &index : m_view->selectionModel()->selectedRows()) {
        QModelIndex above = index.parent();
        while (above.isValid() && !m_view->selectionModel()->isSelected(above))
            above = above.parent();
        if (!above.isValid())
            tops.push_back(index.data(KeyedModel::ValueRole).value<ContentHit>());
    }
    return tops;
}

std::vector<ContentHit> DashboardsPage::selectedDashboards() const
{
    std::vector<ContentHit> found;
    QSet<QString> uids;
    const std::function<void(const QModelIndex &)> collect = [&](const QModelIndex &index) {
        if (const auto hit = index.data(KeyedModel::ValueRole).value<ContentHit>(); !isFolderHit(hit) && !uids.contains(hit.uid)) {
            uids.insert(hit.uid);
            found.push_back(hit);
        }
        for (int row = 0; row < m_view->rows().rowCount(index); ++row)
            collect(m_view->rows().index(row, 0, index));
    };
    for (const QModelIndex &index : m_view->selectionModel()->selectedRows())
        collect(index);
    return found;
}

void DashboardsPage::onSelection()
{
    if (m_isUpdating)
        return;
    const auto tops = selectedTops();
    if (!tops.empty())
        m_wanted.clear();
    const bool isOne = tops.size() == 1 && !isFolderHit(tops.front());
    for (const auto &[actions, isOn] :
         {std::pair(m_onOne, isOne), std::pair(m_onDashboards, !selectedDashboards().empty()), std::pair(m_onAny, !tops.empty())}) {
        for (QAction *action : actions)
            action->setEnabled(isOn);
    }
    if (isOne)
        m_detail->open(tops.front());
    Q_EMIT objectChanged(isOne ? tops.front().uid : QString(), isOne ? tops.front().title : QString());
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
    const QList<QUrl> urls = event->mimeData()->urls();
    if (!urls.isEmpty() && std::ranges::all_of(urls, &QUrl::isLocalFile))
        event->acceptProposedAction();
}

void DashboardsPage::dropEvent(QDropEvent *event)
{
    QStringList paths;
    for (const QUrl &url : event->mimeData()->urls())
        paths.append(url.toLocalFile());
    importFrom(paths);
}

void DashboardsPage::importFrom(const QStringList &paths)
{
    m_bar->hide();
    m_splitter->hide();
    m_import->show();
    m_import->open(paths);
}

void DashboardsPage::exportTree(const QString &directory, bool isAll)
{
    std::vector<ContentHit> dashboards = isAll ? m_hits : selectedDashboards();
    std::erase_if(dashboards, isFolderHit);
    if (!directory.isEmpty())
        runOrders(m_client, m_jobs, this, tr("Export %1 to %2").arg(titlesText(dashboards), directory),
                  treeExportOrders(dashboards, DashboardFolders(m_hits), directory), {});
}

void DashboardsPage::exportOne()
{
    for (const ContentHit &one : selectedDashboards()) {
        chooseFileToWrite(this, tr("Export"), fileNameOf(one.title, one.uid), [this, one](const QString &path) {
            runOrders(m_client, m_jobs, this, tr("Export %1 to %2").arg(one.title, path), {fileExportOrder(one, path)}, {});
        });
    }
}

void DashboardsPage::openInBrowser()
{
    const auto tops = selectedTops();
    if (tops.empty())
        return;
    QUrl address = m_client.state().node;
    address.setPath(tops.front().url, QUrl::TolerantMode);
    if (!QDesktopServices::openUrl(address))
        m_jobs.fail(m_jobs.start(tr("Open in the browser")),
                    {ErrorCode::Unavailable, tr("No browser opens %1.").arg(address.toString()), {}, {}});
}

} // namespace mdash::console

#include "moc_dashboardspage.cpp"
