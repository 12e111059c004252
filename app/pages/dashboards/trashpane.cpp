#include "pages/dashboards/binpane.h"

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

BinPane::BinPane(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs),
      m_rows({{u"name"_s, tr("Name")}, {u"deleted"_s, tr("Deleted at")}, {u"folder"_s, tr("Folder")}}), m_view(new RowsView(m_rows, this)),
      m_question(new Banner(this)), m_restore(changesCluster(new QAction(icon(u"archive-restore"_s), tr("Restore…"), this)))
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
    layout->addWidget(m_question);
    layout->addWidget(m_view, 1);
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        m_question->clear();
        m_restore->setEnabled(m_view->selectionModel()->hasSelection());
    });
    connect(m_restore, &QAction::triggered, this, &BinPane::ask);
    connect(m_question, &Banner::acted, this, &BinPane::restore);
    connect(close, &QPushButton::clicked, this, &BinPane::closed);
}

void BinPane::keyPressEvent(QKeyEvent *event)
{
    if (!event->matches(QKeySequence::Cancel))
        return QWidget::keyPressEvent(event);
    if (m_question->isHidden())
        Q_EMIT closed();
    m_question->clear();
}

void BinPane::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_view->setFocus();
    read();
}

void BinPane::follow(const std::vector<ContentHit> &hits)
{
    m_hits = hits;
    if (isVisible())
        read();
}

void BinPane::read()
{
    m_isStale = std::exchange(m_isReading, true);
    if (m_isStale)
        return;
    readBin(m_client, this, [this](const Result<std::vector<BinItem>> &items) {
        m_isReading = false;
        showOutcome(*m_view, items);
        items ? list(*items) : m_question->say(State::Warning, {}, items.error().detail);
        if (m_isStale)
            read();
        else if (items && !m_wanted.isEmpty())
            askAboutWanted();
    });
}

void BinPane::offer(const QString &uid)
{
    m_wanted = uid;
    read();
}

void BinPane::askAboutWanted()
{
    const QString uid = std::exchange(m_wanted, {});
    if (m_view->selectKey(u"dash-db/"_s + uid) || m_view->selectKey(u"dash-folder/"_s + uid))
        m_restore->trigger();
    else
        m_question->say(State::Warning, {}, tr("%1 is not among the recently deleted items.").arg(uid));
}

void BinPane::list(const std::vector<BinItem> &items)
{
    m_items = items;
    m_deleted.clear();
    std::ranges::transform(items, std::back_inserter(m_deleted), &BinItem::hit);
    std::vector<ContentHit> all = m_hits;
    all.insert(all.end(), m_deleted.begin(), m_deleted.end());
    const DashboardFolders folders(all);
    std::vector<Row> rows;
    for (const BinItem &item : items) {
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

void BinPane::ask()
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
    m_question->ask(tr("Restore %1?").arg(titlesText(m_chosen)), effectText(), tr("Restore"));
    m_question->focusCancel();
}

QString BinPane::effectText() const
{
    QSet<QString> chosen;
    for (const ContentHit &hit : m_chosen)
        chosen.insert(hit.type + hit.uid);
    QStringList links, rules;
    for (const BinItem &item : m_items) {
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

void BinPane::restore()
{
    m_question->clear();
    restoreFromBin(m_client, m_jobs, this, m_chosen, m_hits, [this](const OrderResults &results) {
        if (const auto failed = std::ranges::find_if_not(results, &Result<void>::has_value); failed != results.end())
            m_question->say(State::Down, {}, failed->error().detail);
        Q_EMIT restored();
    });
}

} // namespace mdash::console

#include "moc_binpane.cpp"
