#include "shell/navigation.h"

#include "models/texts.h"
#include "widgets/rowdelegate.h"

#include <QDateTime>
#include <QHeaderView>
#include <QKeyEvent>
#include <QScopedValueRollback>

namespace mdash::console {

namespace {

/// Reduces the row height if the pages would not all fit otherwise.
class NavigationDelegate final : public RowDelegate
{
public:
    explicit NavigationDelegate(QTreeWidget *view) : RowDelegate(view), m_view(*view) {}

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        QStyleOptionViewItem row = option;
        if (!index.siblingAtColumn(0).data(KeyedModel::KeyRole).isValid()) // a heading is disabled, but must stay readable
            row.palette.setColor(QPalette::Disabled, QPalette::Text, option.palette.color(QPalette::Active, QPalette::PlaceholderText));
        RowDelegate::paint(painter, row, index);
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const QSize defaultValue = RowDelegate::sizeHint(option, index);
        const int fitting = m_view.viewport()->height() / std::max(1, m_view.topLevelItemCount());
        return {defaultValue.width(), std::min(defaultValue.height(), std::max(fitting, option.fontMetrics.height() + 6))};
    }

private:
    const QTreeWidget &m_view;
};

} // namespace

Navigation::Navigation(QWidget *parent) : QTreeWidget(parent)
{
    setColumnCount(2);
    setHeaderHidden(true);
    setRootIsDecorated(false);
    setIndentation(0);
    setUniformRowHeights(true);
    setFrameShape(NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(new NavigationDelegate(this));
    setAllColumnsShowFocus(true);
    setAccessibleName(tr("Pages"));
    header()->setStretchLastSection(false);
    header()->setSectionResizeMode(0, QHeaderView::Stretch);
    header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    const auto choose = [this](const QTreeWidgetItem *item) {
        if (item && item->flags().testFlag(Qt::ItemIsEnabled) && !m_isFollowing)
            Q_EMIT chosen(item->data(0, KeyedModel::KeyRole).toString());
    };
    connect(this, &QTreeWidget::currentItemChanged, this, choose);
    connect(this, &QTreeWidget::itemClicked, this, choose); // the current page may be shown in an extra tab
    connect(this, &QTreeWidget::itemClicked, this, [this](const QTreeWidgetItem *item, int column) {
        if (column == 1)
            chooseBadge(item);
    });
}

void Navigation::chooseBadge(const QTreeWidgetItem *item)
{
    const QString id = item ? item->data(0, KeyedModel::KeyRole).toString() : QString();
    if (const QString filter = m_badges.value(id).filter; !filter.isEmpty())
        Q_EMIT badgeChosen(badgeSourceOf(id), filter);
}

void Navigation::resizeEvent(QResizeEvent *event)
{
    QTreeWidget::resizeEvent(event);
    scheduleDelayedItemsLayout();
}

/// Qt makes the first entry current if none is, which must not replace a section whose entry is not listed yet.
void Navigation::focusInEvent(QFocusEvent *event)
{
    const QScopedValueRollback following(m_isFollowing, true);
    QTreeWidget::focusInEvent(event);
}

void Navigation::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QTreeWidget::keyPressEvent(event);
    chooseBadge(currentItem());
    Q_EMIT pageEntered();
}

void Navigation::add(const PagePlacement &place, int rank)
{
    if (!place.sectionOf.isEmpty()) {
        m_entryOfSection.insert(place.id, place.sectionOf);
        return;
    }
    const QScopedValueRollback following(m_isFollowing, true);
    int row = 0;
    for (int each = topLevelItemCount() - 1; each >= 0; --each) {
        const QVariant other = topLevelItem(each)->data(0, KeyedModel::SortRole);
        if (!other.isValid())
            delete takeTopLevelItem(each);
        else if (other.toInt() < rank)
            ++row;
    }
    auto *item = new QTreeWidgetItem({place.title});
    item->setData(0, KeyedModel::KeyRole, place.id);
    item->setData(0, KeyedModel::IconRole, place.icon);
    item->setData(0, KeyedModel::SortRole, rank);
    item->setData(0, KeyedModel::ValueRole, place.group);
    insertTopLevelItem(row, item);
    item->setFirstColumnSpanned(true);
    placeHeadings();
    scheduleDelayedItemsLayout();
}

void Navigation::placeHeadings()
{
    QFont strong;
    strong.setWeight(QFont::DemiBold);
    QString above;
    for (int row = 0; row < topLevelItemCount(); ++row) {
        const QString group = topLevelItem(row)->data(0, KeyedModel::ValueRole).toString();
        if (std::exchange(above, group) == group || group.isEmpty())
            continue;
        auto *heading = new QTreeWidgetItem({group});
        heading->setFlags(Qt::NoItemFlags);
        heading->setFont(0, strong);
        insertTopLevelItem(row++, heading);
    }
}

QTreeWidgetItem *Navigation::find(const QString &id) const
{
    for (int row = 0; row < topLevelItemCount(); ++row) {
        if (topLevelItem(row)->data(0, KeyedModel::KeyRole).toString() == id)
            return topLevelItem(row);
    }
    return nullptr;
}

void Navigation::setBadge(const QString &id, const Badge &badge)
{
    m_tracked[id].set(badge, QDateTime::currentMSecsSinceEpoch());
    drawBadge(id);
}

void Navigation::forgetBadges()
{
    for (const QString &id : std::exchange(m_tracked, {}).keys())
        drawBadge(id);
}

void Navigation::expectBadge(const QString &id)
{
    m_tracked[id].expect(QDateTime::currentMSecsSinceEpoch());
}

void Navigation::markBadgeStale(const QString &id)
{
    m_tracked[id].markStale();
}

void Navigation::setOutdated(bool isOutdated)
{
    constexpr qint64 maxFailoverMs = 10'000; // shorter interruptions do not make the badges stale
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const bool hasLasted = m_outdatedSince > 0 && now - m_outdatedSince > maxFailoverMs;
    if (!isOutdated || m_outdatedSince == 0)
        m_outdatedSince = isOutdated ? now : 0;
    for (auto each = m_tracked.begin(); each != m_tracked.end(); ++each) {
        if (hasLasted)
            each->markStale();
        drawBadge(each.key());
    }
}

void Navigation::setForbidden(const QString &id, const QString &reason)
{
    const QScopedValueRollback following(m_isFollowing, true);
    if (QTreeWidgetItem *item = find(id); item && item->toolTip(0) != reason) {
        item->setDisabled(!reason.isEmpty());
        item->setToolTip(0, reason);
        drawBadge(id);
    }
}

/// A section's badge shows while its page has nothing to report.
QString Navigation::badgeSourceOf(const QString &entry) const
{
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const QStringList ids = QStringList{entry} + m_entryOfSection.keys(entry);
    const auto found = std::ranges::find_if(ids, [&](const QString &id) {
        const console::State shown = m_tracked.value(id).shown(now, m_outdatedSince > 0).state;
        return shown != console::State::None && (id == entry || shown != console::State::Unknown);
    });
    return found == ids.end() ? entry : *found;
}

void Navigation::drawBadge(const QString &page)
{
    const QString id = m_entryOfSection.value(page, page);
    QTreeWidgetItem *item = find(id);
    if (!item)
        return;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const TrackedBadge tracked = m_tracked.value(badgeSourceOf(id));
    const Badge badge = item->isDisabled() ? Badge() : tracked.shown(now, m_outdatedSince > 0);
    if (badge.state != console::State::Unknown)
        item->setToolTip(1, badge.filter.isEmpty() ? QString() : tr("Click or press Enter to show only these."));
    else if (badge.text.isEmpty())
        item->setToolTip(1, tr("The current status is unknown."));
    else
        item->setToolTip(1, tr("Last updated %1 ago").arg(durationText(now - tracked.updatedAt())));
    if (std::exchange(m_badges[id], badge) != badge) { // spanning repaints all rows
        item->setFirstColumnSpanned(badge.text.isEmpty() && badge.state == console::State::None); // leaves room for a long title
        item->setText(1, badge.text);
        item->setTextAlignment(1, Qt::AlignRight | Qt::AlignVCenter);
        item->setData(1, KeyedModel::StateRole, static_cast<int>(badge.state));
    }
}

void Navigation::setCurrent(const QString &id)
{
    const QScopedValueRollback following(m_isFollowing, true);
    QTreeWidgetItem *item = find(m_entryOfSection.value(id, id));
    if (item && item->isDisabled()) // a link can open a page whose entry cannot be selected
        clearSelection();
    else if (item)
        setCurrentItem(item);
}

} // namespace mdash::console

#include "moc_navigation.cpp"
