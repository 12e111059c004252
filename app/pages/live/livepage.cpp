#include "pages/live/livepage.h"

#include "pages/live/liverows.h"
#include "pages/live/runningqueriesview.h"
#include "widgets/banner.h"
#include "widgets/card.h"
#include "widgets/rowsview.h"
#include "widgets/tailview.h"

#include <QHideEvent>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QWidget *headedSection(const QString &heading, QWidget *content)
{
    auto *section = new QWidget;
    auto *column = new QVBoxLayout(section);
    column->setContentsMargins({});
    column->setSpacing(6);
    column->addWidget(new Heading(heading, section));
    column->addWidget(content, 1);
    return section;
}

} // namespace

LivePage::LivePage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"live"_s, tr("Live"), {}, u"radio"_s, u"nodes"_s}, parent), m_client(client),
      m_socket(client, {alertStatesChannel, allSavesChannel, allEditorsChannel}), m_connections(connectionColumns()),
      m_connectionsView(new RowsView(m_connections, this)), m_notice(new Banner(this)),
      m_tail(new TailView(liveEventColumns(), tr("Filter the activity"), this)), m_queries(new RunningQueriesView(client, jobs, this))
{
    m_connectionsView->setRootIsDecorated(true);
    m_connectionsView->setWideColumn(0);
    m_connectionsView->setAccessibleName(tr("Connections and channels"));
    m_tail->view().setAccessibleName(tr("Activity"));
    m_tail->view().setEmptyText(tr("Slow queries, alert state changes, dashboard edits and saves will appear here."));
    addAction(m_queries->cancelAction());
    addActions(m_tail->rowActions());
    auto *splitter = new QSplitter(Qt::Vertical, this);
    auto *current = new QWidget(this);
    auto *row = new QHBoxLayout(current);
    row->setContentsMargins({});
    row->setSpacing(14);
    row->addWidget(headedSection(tr("Running queries"), m_queries), 2);
    row->addWidget(headedSection(tr("Live connections"), m_connectionsView), 3);
    splitter->addWidget(current);
    splitter->addWidget(headedSection(tr("Activity"), m_tail));
    splitter->setChildrenCollapsible(false);
    splitter->setHandleWidth(10);
    splitter->setSizes({180, 380});
    body().addWidget(m_notice);
    body().addWidget(splitter, 1);
    connect(&m_tail->view(), &RowsView::activated, this, [this](const QModelIndex &index) {
        if (const QStringList link = index.data(KeyedModel::ValueRole).toStringList(); !link.isEmpty())
            Q_EMIT pageRequested(link.first(), link.last());
    });
    handleResponse();
}

void LivePage::handleResponse()
{
    connect(m_queries, &RunningQueriesView::ended, this, [this](const QueryReport &query, const QString &node) {
        LiveEvent one = queryLiveEvent(query, node);
        m_tail->append(std::move(one.cells), one.link);
    });
    connect(&m_socket, &LiveTail::started, this, &LivePage::onStarted);
    connect(&m_socket, &LiveTail::rejected, this, [this](const QString &channel) { m_rejected.append(channel); });
    connect(&m_socket, &LiveTail::failed, this, [this](const QString &problem) {
        const ConnectionState &state = m_client.state();
        if (state.phase == ConnectionState::Phase::Online && state.databaseFault.isEmpty()) // otherwise the window reports the outage
            m_notice->showMessage(State::Warning, tr("Activity is not being received."), problem);
        else
            m_notice->clear();
    });
    connect(&m_socket, &LiveTail::ended, this, [this] {
        const Cell what = isVisible() ? Cell{tr("Disconnected"), {}, State::Warning} : Cell{tr("Paused"), {}, State::Info};
        const QString why = isVisible() ? tr("Activity is not shown until the connection is back.")
                                        : tr("Activity is recorded only while this page is open.");
        m_tail->append(connectionLiveEvent(what, m_node, why).cells);
    });
    connect(&m_socket, &LiveTail::messageReceived, this, [this](const QString &channel, const JsonValue &statusFeed) {
        for (LiveEvent &one : liveEventsIn(channel, statusFeed))
            m_tail->append(std::move(one.cells), one.link);
    });
}

void LivePage::onStarted(const QString &node)
{
    m_node = node;
    m_tail->append(connectionLiveEvent({tr("Connected"), {}, State::Ok}, node, {}).cells);
    const QStringList rejected = std::exchange(m_rejected, {});
    if (!rejected.isEmpty())
        m_notice->showMessage(State::Info, {}, tr("Only organisation admins can see who edits and saves dashboards."));
    else
        m_notice->clear();
    refresh();
}

void LivePage::refresh()
{
    m_queries->refresh();
    if (std::exchange(m_isFetching, true))
        return;
    m_client.fetch<ClusterLive>({.path = u"/api/cluster/live"_s}, this, [this](const Result<ClusterLive> &live) {
        m_isFetching = false;
        if (!live)
            return setFailed(live.error());
        m_connections.setRows(connectionRows(*live));
        setReady();
    });
}

void LivePage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    m_socket.setRequested(true);
}

void LivePage::hideEvent(QHideEvent *event)
{
    Page::hideEvent(event);
    m_socket.setRequested(false);
}

} // namespace mdash::console

#include "moc_livepage.cpp"
