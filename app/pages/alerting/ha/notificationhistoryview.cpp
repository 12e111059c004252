#include "pages/alerting/ha/messageledgerview.h"

#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/ha/messagestory.h"
#include "widgets/detailpane.h"
#include "widgets/filterbar.h"
#include "widgets/freshness.h"

#include <QAction>
#include <QComboBox>
#include <QSplitter>
#include <QStandardItemModel>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int problemsChoice = 1, pendingChoice = 2, firstStoredState = 3;

} // namespace

MessageLedgerView::MessageLedgerView(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_rows(messageColumns()), m_state(new QComboBox(this)),
      m_view(alertingTable(m_rows, tr("Notifications"), 1, tr("No notifications found among the rules that you can view."), this)),
      m_story(new MessageStory(client, jobs, this)),
      m_newer(addAction(tr("Newer"), this, [this] { turnTo(m_cursors.mid(0, m_cursors.size() - 1)); })),
      m_older(addAction(tr("Older"), this, [this] { turnTo(m_cursors + QStringList{m_next}); }))
{
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->sortByColumn(0, Qt::DescendingOrder);
    m_story->offerActionsIn(*m_view);
    m_state->setAccessibleName(tr("Result"));
    m_state->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_state->addItem(tr("Any result"), QString());
    for (const QString &state : {u"problem"_s, u"pending"_s, u"sent"_s, u"unknown"_s, u"dead"_s, u"superseded"_s, u"withheld"_s})
        m_state->addItem(QString(), state);
    setTotals({});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 10, 0, 0);
    layout->addWidget(listAndDetail(makeList(), m_story));
    m_newer->setEnabled(false);
    m_older->setEnabled(false);
    connect(m_story, &MessageStory::answered, this, &MessageLedgerView::loaded);
    connect(m_state, &QComboBox::currentIndexChanged, this, [this] { turnTo({}); });
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        m_explained = m_view->selectedKeys().value(0);
        m_story->explain(m_explained);
        Q_EMIT chosen(m_explained, m_rows.find(m_explained).siblingAtColumn(1).data().toString());
    });
}

QWidget *MessageLedgerView::makeList()
{
    auto *list = new QWidget(this);
    auto *bar = new QHBoxLayout;
    auto *layout = new QVBoxLayout(list);
    layout->setContentsMargins({});
    layout->addLayout(bar);
    bar->addWidget(new FilterBar(*m_view, tr("Filter this page"), this), 1);
    bar->addWidget(m_state);
    addAlertingButtons(*bar, {m_newer, m_older});
    layout->addWidget(m_view, 1);
    return list;
}

void MessageLedgerView::setTotals(const std::optional<DeliveryStatus> &totals)
{
    DeliveryStatus known = totals.value_or(DeliveryStatus());
    const auto name = [&](int choice, const QString &text, qint64 count) {
        m_state->setItemText(choice, totals ? u"%1 (%2)"_s.arg(text, alertCountCell(count).text) : text);
    };
    name(problemsChoice, tr("Problems"), known.problems());
    name(pendingChoice, tr("Pending"), known.pending);
    for (int choice = firstStoredState; choice < m_state->count(); ++choice) {
        const QString state = m_state->itemData(choice).toString();
        name(choice, fateCell({.state = state}).text, known.states[state]);
    }
    for (const int choice : {problemsChoice, pendingChoice})
        qobject_cast<QStandardItemModel *>(m_state->model())->item(choice)->setEnabled(totals.has_value());
}

void MessageLedgerView::showProblems()
{
    m_state->setCurrentIndex(problemsChoice);
}

QString MessageLedgerView::query() const
{
    const QString state = m_state->currentData().toString(), cursor = m_cursors.value(m_cursors.size() - 1);
    return state.isEmpty() && cursor.isEmpty() ? QString() : u"?state="_s + state + u"&cursor="_s + inAlertingPath(cursor);
}

void MessageLedgerView::turnTo(const QStringList &cursors)
{
    m_cursors = cursors;
    m_older->setEnabled(false); // its cursor is that of the page before
    m_rows.setRows({});
    m_wasFilled = false;
    setFreshness(*m_view, Freshness::Loading);
    refresh();
}

void MessageLedgerView::refresh()
{
    m_client.ask<NotificationList>({.path = u"/api/alerting/notifications"_s + query()}, this,
                                   [this, asked = query()](const Result<NotificationList> &page) {
                                       if (asked != query())
                                           return;
                                       showOutcome(*m_view, page);
                                       if (page)
                                           showPage(*page);
                                       else
                                           Q_EMIT failed(page.error());
                                   });
}

void MessageLedgerView::showPage(const NotificationList &page)
{
    m_rows.setRows(messageRows(page.notifications));
    m_next = page.next.value_or(QString());
    m_older->setEnabled(!m_next.isEmpty());
    m_newer->setEnabled(!m_cursors.isEmpty());
    if (!page.notifications.empty() && !std::exchange(m_wasFilled, true))
        return showMessage(m_explained.isEmpty() ? page.notifications.front().nkey : m_explained);
    if (m_explained.isEmpty())
        Q_EMIT loaded();
    else
        m_story->explain(m_explained);
}

void MessageLedgerView::showMessage(const QString &nkey)
{
    if (m_view->selectKey(nkey)) // which explains it
        return;
    m_view->clearSelection();
    m_explained = nkey;
    if (m_wasFilled)
        m_story->explain(nkey);
}

} // namespace mdash::console

#include "moc_messageledgerview.cpp"
