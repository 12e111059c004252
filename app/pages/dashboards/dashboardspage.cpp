#include "pages/dashboards/dashboardspage.h"

#include "api/contentdetails.h"
#include "models/dashboardfolders.h"
#include "pages/dashboards/dashboarddetail.h"
#include "pages/dashboards/deletionbar.h"
#include "pages/dashboards/editorpane.h"
#include "pages/dashboards/folderbar.h"
#include "pages/dashboards/grantspane.h"
#include "pages/dashboards/importpane.h"
#include "pages/dashboards/movebar.h"
#include "pages/dashboards/trashpane.h"
#include "widgets/banner.h"
#include "widgets/filterbar.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QLineEdit>
#include <QScopedValueRollback>
#include <QSplitter>
#include <QStackedWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

DashboardsPage::DashboardsPage(ClusterClient &client, Jobs &jobs, const QString &draftsFolder, QWidget *parent)
    : Page({u"dashboards"_s, tr("Dashboards"), tr("Content"), u"layout-dashboard"_s}, parent), m_client(client), m_jobs(jobs),
      m_tree(dashboardColumns()), m_drafts(new Banner(this)), m_naming(new FolderBar(client, jobs, this)),
      m_move(new MoveBar(client, jobs, this)), m_deletion(new DeletionBar(client, jobs, this)), m_splitter(new QSplitter(this)),
      m_view(new RowsView(m_tree, m_splitter)), m_side(new QStackedWidget(m_splitter)),
      m_detail(new DashboardDetail(client, jobs, draftsFolder, m_side)), m_folderGrants(new GrantsPane(client, jobs, m_side)),
      m_import(new ImportPane(client, jobs, this)), m_trash(new TrashPane(client, jobs, this))
{
    m_bar = new FilterBar(*m_view, tr("Filter, such as tag:linux node"), this);
    createFolderActions();
    createFileActions();
    createActions();
    m_view->setRootIsDecorated(true);
    m_view->setWideColumn(0);
    m_view->setAccessibleName(tr("Dashboards"));
    m_view->setEmptyText(tr("There are no dashboards that you can view. To import one, drop its file here."), u"layout-dashboard"_s);
    m_side->addWidget(m_detail);
    m_side->addWidget(m_folderGrants);
    m_view->setIndentation(14);
    m_splitter->setSizes({1'000, 2'100}); // proportions, scaled to the actual width
    m_splitter->setChildrenCollapsible(false);
    for (QWidget *part : std::initializer_list<QWidget *>{m_bar, m_drafts, m_naming, m_move, m_deletion})
        body().addWidget(part);
    for (QWidget *part : std::initializer_list<QWidget *>{m_splitter, m_import, m_trash})
        body().addWidget(part, 1);
    m_import->hide();
    m_trash->hide();
    connectParts();
    connectDrafts();
    onSelection();
}

void DashboardsPage::connectParts()
{
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        if (!m_isUpdating && m_view->selectionModel()->hasSelection())
            m_pendingSelection.clear();
        onSelection();
    });
    connect(m_bar->findChild<QLineEdit *>(), &QLineEdit::textChanged, this, &DashboardsPage::followFilter);
    connect(m_view, &QTreeView::expanded, this,
            [this](const QModelIndex &row) { m_openFolders.insert(row.data(KeyedModel::KeyRole).toString()); });
    connect(m_view, &QTreeView::collapsed, this,
            [this](const QModelIndex &row) { m_openFolders.remove(row.data(KeyedModel::KeyRole).toString()); });
    connect(m_detail, &DashboardDetail::ready, this, [this] {
        if (!std::exchange(m_isDetailReady, true))
            setReady();
    });
    connect(m_detail, &DashboardDetail::pageRequested, this, &Page::pageRequested);
    connect(m_detail, &DashboardDetail::saved, this, &DashboardsPage::refresh);
    connect(m_move, &MoveBar::done, this, &DashboardsPage::refresh);
    connect(m_deletion, &DeletionBar::done, this, &DashboardsPage::refresh);
    connect(m_naming, &FolderBar::done, this, [this](const QString &uid) {
        m_pendingSelection = uid;
        m_view->setFocus();
        refresh();
    });
    connect(m_import, &ImportPane::imported, this, &DashboardsPage::refresh);
    connect(m_trash, &TrashPane::restored, this, &DashboardsPage::refresh);
    connect(m_import, &ImportPane::closed, this, [this] { showInstead(nullptr); });
    connect(m_trash, &TrashPane::closed, this, [this] { showInstead(nullptr); });
}

void DashboardsPage::connectDrafts()
{
    EditorPane &editor = m_detail->editor();
    connect(&editor, &EditorPane::draftsChanged, this, &DashboardsPage::showTree, Qt::QueuedConnection);
    connect(&editor, &EditorPane::saved, this, [this](const ContentHit &dashboard) {
        // A dashboard that was created again is no longer a draft, and needs its row until the next search lists it.
        if (std::ranges::count(m_hits, dashboard.uid, &ContentHit::uid) > 0)
            return;
        m_hits.push_back(dashboard);
        m_searches.restart(); // an earlier search would remove the row
        fetchHits(1, {});
    });
    connect(&editor, &EditorPane::resumed, this, [this](const std::vector<ContentHit> &dashboards) {
        m_offered = dashboards.front().uid;
        m_drafts->showMessage(State::Info, {}, tr("Unsaved drafts were recovered: %1.").arg(titlesText(dashboards)), tr("Show"));
    });
    connect(&editor.files(), &DraftFiles::failed, this, [this](const QString &message) {
        m_offered.clear();
        m_drafts->showMessage(State::Warning, {}, message, tr("Close"));
    });
    connect(m_drafts, &Banner::actionTriggered, this, [this] {
        m_drafts->clear();
        if (m_offered.isEmpty())
            return;
        showObject(std::exchange(m_offered, {}));
        m_detail->showJson();
    });
}

void DashboardsPage::showInstead(const QWidget *pane)
{
    m_bar->setVisible(!pane);
    m_splitter->setVisible(!pane);
    m_import->setVisible(pane == m_import);
    m_trash->setVisible(pane == m_trash);
    if (pane)
        m_deletion->hide();
    else
        m_view->setFocus();
}

void DashboardsPage::refresh()
{
    m_detail->editor().files().findAbandoned();
    fetchHits(1, {});
    m_side->currentWidget() == m_folderGrants ? m_folderGrants->refresh() : m_detail->refresh();
}

void DashboardsPage::refreshBadge()
{
    m_detail->editor().files().findAbandoned();
    showBadge();
}

void DashboardsPage::fetchHits(int page, std::vector<ContentHit> before)
{
    constexpr std::size_t perPage = 5'000;
    const auto onHits = [this, page, before = std::move(before)](const Result<std::vector<ContentHit>> &hits) {
        if (!hits)
            return setFailed(hits.error());
        std::vector<ContentHit> all = before;
        all.insert(all.end(), hits->begin(), hits->end());
        if (hits->size() == perPage && page < 10)
            return fetchHits(page + 1, std::move(all));
        apply(std::move(all));
    };
    m_client.fetch<std::vector<ContentHit>>({.path = u"/api/search?limit=%1&page=%2"_s.arg(perPage).arg(page)}, m_searches.context(),
                                            onHits);
}

void DashboardsPage::apply(std::vector<ContentHit> hits)
{
    const bool isFirst = m_hits.empty();
    if (!std::exchange(m_hasHits, true) || hits != m_hits) {
        m_hits = std::move(hits);
        m_import->follow(m_hits);
        m_trash->follow(m_hits);
        showTree();
    } else {
        showBadge();
    }
    countRules();
    constexpr std::size_t mostUnfolded = 15; // as many rows as a small screen shows
    const bool unfolds = isFirst && !m_openBeforeFilter && m_hits.size() <= mostUnfolded;
    if (unfolds)
        m_view->expandToDepth(0);
    if (const auto first = std::ranges::find_if_not(m_hits, isFolderHit);
        unfolds && m_pendingSelection.isEmpty() && m_view->selectedKeys().isEmpty() && first != m_hits.end())
        m_pendingSelection = first->uid;
    selectRequested();
    const bool isHiddenUpdate = !isFirst && !isVisible(); // the preview was not refreshed, so the page keeps its age
    if (!isHiddenUpdate && (m_detail->uid().isEmpty() || m_isDetailReady))
        setReady();
}

/// A folder that has only rules must not look empty. Each count is a request, so such folders take turns.
void DashboardsPage::countRules()
{
    constexpr int perRefresh = 20;
    if (m_uncounted.isEmpty()) {
        QSet<QString> parents;
        for (const ContentHit &hit : m_hits)
            parents.insert(hit.folderUid.value_or(QString()));
        for (const ContentHit &hit : m_hits) {
            if (isFolderHit(hit) && !parents.contains(hit.uid))
                m_uncounted.append(hit.uid);
        }
    }
    for (int i = 0; i < perRefresh && !m_uncounted.isEmpty(); ++i) {
        const QString uid = m_uncounted.takeFirst();
        const ApiCall call{.path = u"/api/folders/%1/counts"_s.arg(QString::fromLatin1(QUrl::toPercentEncoding(uid)))};
        m_client.fetch<FolderContent>(call, this, [this, uid](const Result<FolderContent> &content) {
            if (content && std::exchange(m_ruleCounts[uid], content->alertRules) != content->alertRules)
                showTree();
        });
    }
}

/// A draft keeps its row if its dashboard is deleted. The open dashboard stays open if it moves to another folder.
void DashboardsPage::showTree()
{
    std::vector<ContentHit> hits = m_hits;
    QStringList drafted;
    for (const ContentHit &draft : m_detail->editor().drafted()) {
        drafted.append(draft.uid);
        if (std::ranges::count(m_hits, draft.uid, &ContentHit::uid) == 0)
            hits.push_back(draft);
    }
    const QStringList selected = m_view->selectedKeys();
    {
        const QScopedValueRollback updating(m_isUpdating, true);
        m_tree.setRows(dashboardRows(hits, drafted, m_ruleCounts));
        if (m_view->selectedKeys() != selected &&
            !m_view->selectKey(selected.size() == 1 ? selected.first() : u"dashboard/"_s + m_detail->uid()))
            m_view->clearSelection();
    }
    if (!m_tree.find(u"dashboard/"_s + m_detail->uid()).isValid())
        m_detail->open({});
    if (m_view->selectedKeys() != selected || m_side->currentWidget() == m_folderGrants) // the folder may have been renamed
        onSelection();
    if (m_openBeforeFilter)
        m_view->expandAll();
    if (!m_offered.isEmpty() && !drafted.contains(m_offered))
        m_drafts->clear();
    showBadge();
}

void DashboardsPage::showBadge()
{
    const auto drafts = static_cast<int>(m_detail->editor().drafted().size());
    Q_EMIT badgeChanged(drafts == 0 ? Badge() : Badge{QString::number(drafts), State::Info, {}, drafts});
}

void DashboardsPage::showObject(const QString &object)
{
    if (object.startsWith("bin/"_L1)) {
        showInstead(m_trash);
        return m_trash->showItem(object.section(u'/', 1));
    }
    if (object.isEmpty())
        return;
    if (m_splitter->isHidden())
        showInstead(nullptr);
    m_pendingSelection = object;
    selectRequested();
}

/// Clears the filter if it hides the requested row.
void DashboardsPage::selectRequested()
{
    const QString uid = m_pendingSelection;
    for (const QString &key : QStringList{u"dashboard/"_s + uid, u"folder/"_s + uid}) {
        if (uid.isEmpty() || !m_tree.find(key).isValid())
            continue;
        if (!m_view->selectKey(key)) {
            m_bar->setText({});
            m_view->selectKey(key);
        }
        return m_pendingSelection.clear();
    }
}

/// Expands all folders while a filter is active, and restores the previous expansion afterwards.
void DashboardsPage::followFilter()
{
    if (!m_bar->text().trimmed().isEmpty()) {
        if (!m_openBeforeFilter)
            m_openBeforeFilter = m_openFolders.values();
        return m_view->expandAll();
    }
    if (!m_openBeforeFilter)
        return;
    const QStringList open = *std::exchange(m_openBeforeFilter, std::nullopt);
    m_view->collapseAll();
    m_openFolders.clear();
    for (const QString &key : open)
        m_view->expand(m_view->rows().mapFromSource(m_tree.find(key)));
    if (m_view->selectionModel()->hasSelection())
        m_view->scrollTo(m_view->currentIndex());
}

QStringList DashboardsPage::unsavedChanges() const
{
    QStringList drafts;
    for (const ContentHit &draft : m_detail->editor().drafted())
        drafts.append(tr("Draft of the dashboard %1").arg(draft.title));
    return drafts;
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
    const KeyedModel &all = m_view->rows().source(); // a folder counts with all that it contains, whatever the filter hides
    const std::function<void(const QModelIndex &)> collect = [&](const QModelIndex &index) {
        if (const auto hit = index.data(KeyedModel::ValueRole).value<ContentHit>(); !isFolderHit(hit) && !uids.contains(hit.uid)) {
            uids.insert(hit.uid);
            found.push_back(hit);
        }
        for (int row = 0; row < all.rowCount(index); ++row)
            collect(all.index(row, 0, index));
    };
    for (const QModelIndex &index : m_view->selectionModel()->selectedRows())
        collect(m_view->rows().mapToSource(index));
    return found;
}

void DashboardsPage::onSelection()
{
    if (m_isUpdating)
        return;
    const auto tops = selectedTops();
    const bool isOne = tops.size() == 1 && !isFolderHit(tops.front()), isFolder = tops.size() == 1 && !isOne;
    for (const auto &[actions, isOn] : {std::pair(m_onOne, isOne), std::pair(m_onFolder, isFolder),
                                        std::pair(m_onDashboards, !selectedDashboards().empty()), std::pair(m_onAny, !tops.empty())}) {
        for (QAction *action : actions)
            action->setEnabled(isOn);
    }
    m_detail->open(isOne ? tops.front() : ContentHit());
    if (isFolder) {
        m_folderGrants->open(tops.front());
        m_folderGrants->refresh();
    }
    m_side->setCurrentWidget(isFolder ? m_folderGrants : static_cast<QWidget *>(m_detail));
    m_side->setVisible(isOne || isFolder);
    const ContentHit one = tops.size() == 1 ? tops.front() : ContentHit();
    Q_EMIT objectChanged(one.uid, one.title);
}

} // namespace mdash::console

#include "moc_dashboardspage.cpp"
