#include "pages/dashboards/trashpane.h"

#include "models/dashboardfolders.h"
#include "models/dashboardrows.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/card.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QKeyEvent>
#include <QPushButton>
#include <QSet>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

std::vector<ContentHit> withoutRepeatedHits(const std::vector<ContentHit> &hits)
{
    QSet<QString> known;
    std::vector<ContentHit> distinct;
    for (const ContentHit &each : hits) {
        if (!known.contains(each.type + each.uid))
            distinct.push_back(each);
        known.insert(each.type + each.uid);
    }
    return distinct;
}

} // namespace

TrashPane::TrashPane(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs),
      m_rows({{u"name"_s, tr("Name")}, {u"deleted"_s, tr("Deleted at")}, {u"folder"_s, tr("Folder")}}), m_view(new RowsView(m_rows, this)),
      m_prompt(new Banner(this)),
      m_restore(needsPermission(changesCluster(new QAction(icon(u"archive-restore"_s), tr("Restore…"), this)), u"dashboards:delete"_s)),
      m_delete(needsPermission(changesCluster(new QAction(icon(u"trash-2"_s), tr("Delete permanently…"), this)), u"orgs:write"_s))
{
    m_view->setAccessibleName(tr("Recently deleted"));
    m_view->setWideColumn(0);
    m_view->sortByColumn(1, Qt::DescendingOrder);
    m_restore->setEnabled(false);
    m_delete->setEnabled(false);
    m_view->setEmptyText(tr("Deleted dashboards and folders stay here for 30 days."), u"archive-restore"_s);
    m_view->setDefaultAction(m_restore);
    setFreshness(*m_view, Freshness::Loading);
    auto *close = new QPushButton(icon(u"chevron-left"_s), tr("Back to dashboards"), this);
    auto *head = new QHBoxLayout;
    head->addWidget(close);
    head->addWidget(new Heading(m_view->accessibleName(), this, Heading::Level::Detail), 1);
    auto *bar = new FilterBar(*m_view, tr("Filter by name or folder"), this);
    bar->add(m_restore);
    bar->add(destructive(m_delete));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(head);
    layout->addWidget(bar);
    layout->addWidget(m_prompt);
    layout->addWidget(m_view, 1);
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        m_prompt->clear();
        for (QAction *action : {m_restore, m_delete})
            action->setEnabled(m_view->selectionModel()->hasSelection());
    });
    connect(m_restore, &QAction::triggered, this, &TrashPane::fetch);
    connect(m_prompt, &Banner::actionTriggered, this, [this] { (this->*m_confirmed)(); });
    connect(m_delete, &QAction::triggered, this, &TrashPane::confirmDeletion);
    connect(close, &QPushButton::clicked, this, &TrashPane::closed);
}

void TrashPane::keyPressEvent(QKeyEvent *event)
{
    if (!event->matches(QKeySequence::Cancel))
        return QWidget::keyPressEvent(event);
    if (m_prompt->isHidden())
        Q_EMIT closed();
    m_prompt->clear();
}

void TrashPane::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_view->setFocus();
    read();
}

void TrashPane::follow(const std::vector<ContentHit> &hits)
{
    m_hits = hits;
    if (isVisible())
        read();
}

void TrashPane::read()
{
    m_isStale = std::exchange(m_isReading, true);
    if (m_isStale)
        return;
    readTrash(m_client, this, [this](const Result<std::vector<TrashItem>> &items) {
        m_isReading = false;
        showOutcome(*m_view, items);
        items ? list(*items) : m_prompt->showMessage(State::Warning, {}, items.error().detail);
        if (m_isStale)
            read();
        else if (items && !m_pendingSelection.isEmpty())
            confirmRequested();
    });
}

void TrashPane::showItem(const QString &uid)
{
    m_pendingSelection = uid;
    read();
}

void TrashPane::confirmRequested()
{
    const QString uid = std::exchange(m_pendingSelection, {});
    if (m_view->selectKey(u"dash-db/"_s + uid) || m_view->selectKey(u"dash-folder/"_s + uid))
        m_restore->trigger();
    else
        m_prompt->showMessage(State::Warning, {}, tr("%1 is not among the recently deleted items.").arg(uid));
}

void TrashPane::list(const std::vector<TrashItem> &items)
{
    m_items = items;
    m_deleted.clear();
    std::ranges::transform(items, std::back_inserter(m_deleted), &TrashItem::hit);
    std::vector<ContentHit> all = m_hits;
    all.insert(all.end(), m_deleted.begin(), m_deleted.end());
    const DashboardFolders folders(all);
    std::vector<Row> rows;
    for (const TrashItem &item : items) {
        const ContentHit &hit = item.hit;
        const QString &deletedAt = item.deletedAt;
        const QString path = folders.pathText(hit.folderUid.value_or(QString()));
        rows.push_back({hit.type + u'/' + hit.uid,
                        {{hit.title, {}, State::None, hit.title, -1, isFolderHit(hit) ? u"folder"_s : u"layout-dashboard"_s},
                         {isoTimeText(deletedAt), deletedAt},
                         {path.isEmpty() ? tr("Top level") : path, {}}},
                        {},
                        QVariant::fromValue(hit)});
    }
    m_rows.setRows(rows);
}

void TrashPane::fetch()
{
    const DashboardFolders folders(m_deleted);
    std::vector<ContentHit> affected;
    for (const QVariant &value : m_view->selectedValues()) {
        const auto hit = value.value<ContentHit>();
        for (const auto &part : {folders.chainTo(hit.folderUid.value_or(QString())), withContents({hit}, m_deleted)})
            affected.insert(affected.end(), part.begin(), part.end());
    }
    m_chosen = withoutRepeatedHits(affected);
    m_confirmed = &TrashPane::restore;
    m_prompt->confirm(tr("Restore %1?").arg(titlesText(m_chosen)), effectText(), tr("Restore"));
}

QString TrashPane::effectText() const
{
    QSet<QString> chosen;
    for (const ContentHit &hit : m_chosen)
        chosen.insert(hit.type + hit.uid);
    QStringList links, rules;
    for (const TrashItem &item : m_items) {
        if (!chosen.contains(item.hit.type + item.hit.uid))
            continue;
        if (item.hasPublicLink)
            links.append(item.hit.title);
        rules.append(item.alertRules);
    }
    QStringList text{tr("Permissions, versions, annotations and stars are restored too.")};
    if (!links.isEmpty())
        text.append(tr("Public links that are restored: %1.").arg(links.join(u", "_s)));
    if (constexpr qsizetype maxNamed = 10; rules.size() > maxNamed)
        rules = rules.first(maxNamed) << tr("%L1 more").arg(rules.size() - maxNamed);
    if (!rules.isEmpty())
        text.append(tr("Alert rules that are restored: %1.").arg(rules.join(u", "_s)));
    return text.join(u'\n');
}

void TrashPane::restore()
{
    m_prompt->clear();
    restoreFromTrash(m_client, m_jobs, this, m_chosen, m_hits, [this](const BatchResults &results) {
        showFailure(results);
        Q_EMIT restored();
    });
}

void TrashPane::confirmDeletion()
{
    std::vector<ContentHit> selected;
    for (const QVariant &value : m_view->selectedValues())
        selected.push_back(value.value<ContentHit>());
    m_chosen = withoutRepeatedHits(withContents(selected, m_deleted));
    m_confirmed = &TrashPane::deletePermanently;
    m_prompt->confirmDestructive(
        tr("Permanently delete %1?").arg(titlesText(m_chosen)),
        tr("Versions, annotations, public links and library panels in folders are deleted too. You cannot undo this."),
        tr("Delete permanently"), selected.at(0).title);
}

void TrashPane::deletePermanently()
{
    m_prompt->clear();
    const DashboardFolders folders(m_deleted);
    const auto depthOf = [&folders](const ContentHit &hit) { return folders.chainTo(hit.folderUid.value_or(QString())).size(); };
    std::ranges::sort(m_chosen, std::greater(), depthOf); // contents first, because they would no longer be found after their folder
    std::vector<WriteRequest> requests;
    for (const ContentHit &hit : m_chosen) {
        const auto item = std::ranges::find(m_items, QString(hit.type + hit.uid),
                                            [](const TrashItem &each) -> QString { return each.hit.type + each.hit.uid; });
        if (item == m_items.end() || item->path.isEmpty())
            return m_prompt->showMessage(State::Warning, {}, tr("%1 is not among the recently deleted items.").arg(hit.title));
        requests.push_back({.subject = hit.title,
                            .call = ApiCall::submit("DELETE", item->path),
                            .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat});
    }
    runBatch(m_client, m_jobs, this, tr("Permanently delete %1").arg(titlesText(m_chosen)), requests, [this](const BatchResults &results) {
        showFailure(results);
        read();
    });
}

void TrashPane::showFailure(const BatchResults &results)
{
    if (const auto failed = std::ranges::find_if_not(results, &Result<void>::has_value); failed != results.end())
        m_prompt->showMessage(State::Down, {}, failed->error().detail);
}

} // namespace mdash::console

#include "moc_trashpane.cpp"
