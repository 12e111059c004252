#include "pages/dashboards/trashpane.h"

#include "models/dashboardfolders.h"
#include "models/dashboardrows.h"
#include "widgets/banner.h"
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

TrashPane::TrashPane(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs),
      m_rows({{u"name"_s, tr("Name")}, {u"deleted"_s, tr("Deleted at")}, {u"folder"_s, tr("Folder")}}), m_view(new RowsView(m_rows, this)),
      m_prompt(new Banner(this)), m_restore(changesCluster(new QAction(icon(u"archive-restore"_s), tr("Restore…"), this)))
{
    m_view->setAccessibleName(tr("Recently deleted"));
    m_view->setWideColumn(0);
    m_view->sortByColumn(1, Qt::DescendingOrder);
    m_restore->setEnabled(false);
    m_view->setEmptyText(tr("Deleted dashboards and folders stay here for 30 days."), u"archive-restore"_s);
    m_view->setDefaultAction(m_restore);
    setFreshness(*m_view, Freshness::Loading);
    auto *close = new QPushButton(icon(u"chevron-left"_s), tr("Back to dashboards"), this);
    auto *head = new QHBoxLayout;
    head->addWidget(close);
    head->addWidget(new Heading(m_view->accessibleName(), this, Heading::Level::Detail), 1);
    auto *bar = new FilterBar(*m_view, tr("Filter by name or folder"), this);
    bar->add(m_restore);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(head);
    layout->addWidget(bar);
    layout->addWidget(m_prompt);
    layout->addWidget(m_view, 1);
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        m_prompt->clear();
        m_restore->setEnabled(m_view->selectionModel()->hasSelection());
    });
    connect(m_restore, &QAction::triggered, this, &TrashPane::fetch);
    connect(m_prompt, &Banner::actionTriggered, this, &TrashPane::restore);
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
    QSet<QString> known;
    m_chosen.clear();
    for (const QVariant &value : m_view->selectedValues()) {
        const auto hit = value.value<ContentHit>();
        for (const auto &part : {folders.chainTo(hit.folderUid.value_or(QString())), withContents({hit}, m_deleted)}) {
            for (const ContentHit &each : part) {
                if (!known.contains(each.type + each.uid))
                    m_chosen.push_back(each);
                known.insert(each.type + each.uid);
            }
        }
    }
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
    if (!rules.isEmpty())
        text.append(tr("Alert rules that are restored: %1.").arg(rules.join(u", "_s)));
    return text.join(u' ');
}

void TrashPane::restore()
{
    m_prompt->clear();
    restoreFromTrash(m_client, m_jobs, this, m_chosen, m_hits, [this](const BatchResults &results) {
        if (const auto failed = std::ranges::find_if_not(results, &Result<void>::has_value); failed != results.end())
            m_prompt->showMessage(State::Down, {}, failed->error().detail);
        Q_EMIT restored();
    });
}

} // namespace mdash::console

#include "moc_trashpane.cpp"
