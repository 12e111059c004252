#include "pages/alerting/ha/messageledgerview.h"

#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/ha/messagestory.h"
#include "widgets/filterbar.h"

#include <QAction>
#include <QComboBox>
#include <QSplitter>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

MessageLedgerView::MessageLedgerView(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_rows(messageColumns()), m_state(new QComboBox(this)),
      m_view(alertingTable(m_rows, tr("Notifications"), 1, tr("No message is found. Each one that is decided is listed here."), this)),
      m_story(new MessageStory(client, jobs, this)), m_newer(addAction(tr("Newer"), this,
                                                                       [this] {
                                                                           m_cursors = m_cursors.mid(0, m_cursors.size() - 1);
                                                                           ask();
                                                                       })),
      m_older(addAction(tr("Older"), this, [this] {
          m_cursors.append(m_next);
          ask();
      }))
{
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->sortByColumn(0, Qt::DescendingOrder);
    m_state->setAccessibleName(tr("Result"));
    m_state->addItem(tr("Any result"), QString());
    for (const QString &state : {u"sent"_s, u"queued"_s, u"unknown"_s, u"dead"_s, u"superseded"_s, u"withheld"_s})
        m_state->addItem(fateCell({.state = state}).text, state);
    auto *bar = new QHBoxLayout;
    bar->addWidget(new FilterBar(*m_view, tr("Filter notifications, such as receiver:ops result:sent cpu"), this), 1);
    bar->addWidget(m_state);
    addAlertingButtons(*bar, {m_newer, m_older});
    auto *splitter = new QSplitter(Qt::Vertical, this);
    splitter->addWidget(m_view);
    splitter->addWidget(m_story);
    splitter->setSizes({400, 400});
    splitter->setChildrenCollapsible(false);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 10, 0, 0);
    layout->addLayout(bar);
    layout->addWidget(splitter, 1);
    m_newer->setEnabled(false);
    m_older->setEnabled(false);
    connect(m_story, &MessageStory::answered, this, &MessageLedgerView::loaded);
    connect(m_state, &QComboBox::currentIndexChanged, this, [this] {
        m_cursors.clear();
        ask();
    });
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        m_explained = m_view->selectedKeys().value(0);
        m_story->explain(m_explained);
        Q_EMIT chosen(m_explained, m_rows.find(m_explained).siblingAtColumn(1).data().toString());
    });
}

QString MessageLedgerView::query() const
{
    const QString state = m_state->currentData().toString(), cursor = m_cursors.value(m_cursors.size() - 1);
    return state.isEmpty() && cursor.isEmpty() ? QString() : u"?state="_s + state + u"&cursor="_s + inAlertingPath(cursor);
}

void MessageLedgerView::refresh(const NotificationList &newest)
{
    query().isEmpty() ? showPage(newest) : ask();
}

void MessageLedgerView::ask()
{
    m_older->setEnabled(false); // its cursor is that of the page before
    m_client.ask<NotificationList>({.path = u"/api/alerting/notifications"_s + query()}, this,
                                   [this, asked = query()](const Result<NotificationList> &page) {
                                       if (asked != query())
                                           return;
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
