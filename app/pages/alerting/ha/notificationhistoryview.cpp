#include "pages/alerting/ha/notificationhistoryview.h"

#include "models/texts.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/ha/notificationdetailview.h"
#include "pages/alerting/ha/notificationsearch.h"
#include "widgets/banner.h"
#include "widgets/detailpane.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"

#include <QAction>
#include <QComboBox>
#include <QPushButton>
#include <QSplitter>
#include <QStandardItemModel>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int problemsChoice = 1, pendingChoice = 2, firstStoredState = 3;

} // namespace

NotificationHistoryView::NotificationHistoryView(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_rows(notificationColumns()), m_search(new NotificationSearch(this)),
      m_searchProblem(new Banner(this)), m_state(new QComboBox(this)), m_receiverFilter(new QPushButton(icon(u"x"_s), {}, this)),
      m_view(alertingTable(m_rows, tr("Notifications"), 1, tr("No notifications found among the rules that you can view."), this)),
      m_detailView(new NotificationDetailView(client, jobs, this)),
      m_newer(addAction(tr("Newer"), this, [this] { turnTo(m_cursors.mid(0, m_cursors.size() - 1)); })),
      m_older(addAction(tr("Older"), this, [this] { turnTo(m_cursors + QStringList{m_next}); }))
{
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->sortByColumn(0, Qt::DescendingOrder);
    m_view->enterFrom(*m_search);
    m_detailView->addActionsIn(*m_view);
    m_state->setAccessibleName(tr("Result"));
    m_state->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_state->addItem(tr("Any result"), QString());
    for (const QString &state : {u"problem"_s, u"pending"_s, u"sent"_s, u"unknown"_s, u"dead"_s, u"superseded"_s, u"withheld"_s})
        m_state->addItem(QString(), state);
    setTotals({});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 10, 0, 0);
    layout->addLayout(createBar());
    layout->addWidget(m_searchProblem);
    layout->addWidget(listAndDetail(m_view, m_detailView), 1);
    m_newer->setEnabled(false);
    m_older->setEnabled(false);
    m_receiverFilter->hide();
    m_receiverFilter->setToolTip(tr("Remove this filter"));
    connect(m_receiverFilter, &QPushButton::clicked, this, [this] { narrowTo({}, {}, {}); });
    connect(m_detailView, &NotificationDetailView::responseReceived, this, &NotificationHistoryView::loaded);
    connect(m_search, &NotificationSearch::changed, this, [this] {
        m_explained.clear();
        turnTo({});
    });
    connect(m_state, &QComboBox::currentIndexChanged, this, [this] { m_figure.isEmpty() ? turnTo({}) : narrowTo({}, {}, {}); });
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        m_explained = m_view->selectedKeys().value(0);
        m_detailView->explain(m_explained);
        Q_EMIT chosen(m_explained, m_rows.find(m_explained).siblingAtColumn(1).data().toString());
    });
}

QBoxLayout *NotificationHistoryView::createBar()
{
    auto *bar = new QHBoxLayout;
    bar->addWidget(m_search, 1);
    bar->addWidget(m_receiverFilter);
    bar->addWidget(m_state);
    addAlertingButtons(*bar, {m_newer, m_older});
    return bar;
}

void NotificationHistoryView::search(const QString &words)
{
    m_search->reset(words);
}

void NotificationHistoryView::focusSearch()
{
    m_search->setFocus(Qt::ShortcutFocusReason);
}

void NotificationHistoryView::setTotals(const std::optional<DeliveryStatus> &totals)
{
    DeliveryStatus known = totals.value_or(DeliveryStatus());
    const auto name = [&](int choice, const QString &text, qint64 count) {
        m_state->setItemText(choice, totals ? u"%1 (%2)"_s.arg(text, alertCountCell(count).text) : text);
    };
    name(problemsChoice, tr("Problems"), known.problems());
    name(pendingChoice, tr("Pending"), known.pending);
    for (int choice = firstStoredState; choice < m_state->count(); ++choice) {
        const QString state = m_state->itemData(choice).toString();
        name(choice, deliveryStatusCell({.state = state}).text, known.states[state]);
    }
    for (const int choice : {problemsChoice, pendingChoice})
        qobject_cast<QStandardItemModel *>(m_state->model())->item(choice)->setEnabled(totals.has_value());
}

void NotificationHistoryView::showProblems(const QString &receiver)
{
    m_search->reset();
    narrowTo(receiver, {}, receiver);
    m_state->setCurrentIndex(problemsChoice);
}

void NotificationHistoryView::showFigure(const QString &filter, const QString &title)
{
    m_search->reset();
    m_state->setCurrentIndex(0);
    narrowTo({}, filter, title);
}

void NotificationHistoryView::narrowTo(const QString &receiver, const QString &figure, const QString &title)
{
    if (receiver == m_receiver && figure == m_figure)
        return;
    m_receiver = receiver;
    m_figure = figure;
    m_receiverFilter->setText(plainCaption(fontMetrics().elidedText(title, Qt::ElideMiddle, 140)));
    m_receiverFilter->setVisible(!title.isEmpty());
    m_explained.clear();
    turnTo({});
}

QString NotificationHistoryView::query() const
{
    const QString state = m_figure.isEmpty() ? m_state->currentData().toString() : m_figure, cursor = m_cursors.value(m_cursors.size() - 1);
    const QString search = m_search->query().value_or(QString());
    if (search.isEmpty() && state.isEmpty() && cursor.isEmpty() && m_receiver.isEmpty())
        return {};
    return u"?state="_s + state + u"&receiver="_s + inAlertingPath(m_receiver) + u"&cursor="_s + inAlertingPath(cursor) + search;
}

void NotificationHistoryView::turnTo(const QStringList &cursors)
{
    m_cursors = cursors;
    m_older->setEnabled(false); // m_next still belongs to the previous page
    m_rows.setRows({});
    m_wasFilled = false;
    setFreshness(*m_view, Freshness::Loading);
    refresh();
}

void NotificationHistoryView::refresh()
{
    if (!m_search->query())
        return showSearchProblem(m_search->query().error().detail);
    QString path = u"/api/alerting/notifications"_s + query();
    if (m_client.state().outage)
        path += query().isEmpty() ? "?allow=outage"_L1 : "&allow=outage"_L1;
    m_client.send({.path = path}, this, [this, requested = query()](const Result<ApiResponse> &response) {
        if (requested != query() || !m_search->query())
            return;
        const auto page =
            response.and_then([](const ApiResponse &each) { return readResponse<NotificationList>(each.body.toStdString()); });
        if (!page && page.error().code == ErrorCode::InvalidInput)
            return showSearchProblem(page.error().detail);
        showOutcome(*m_view, page);
        if (page)
            showPage(*page, response->staleSeconds.has_value());
        else
            Q_EMIT failed(page.error());
    });
}

void NotificationHistoryView::showSearchProblem(const QString &problem)
{
    m_searchProblem->showMessage(State::Warning, {}, problem);
    setFreshness(*m_view, Freshness::Fresh);
    Q_EMIT loaded();
}

void NotificationHistoryView::showPage(const NotificationList &page, bool isFromCopy)
{
    if (isFromCopy)
        m_searchProblem->showMessage(
            State::Info, {},
            tr("This list comes from the nodes' journals, which begin shortly before the outage. Earlier notifications and the totals need the database."));
    else if (m_client.state().outage)
        m_searchProblem->showMessage(State::Warning, {},
                                     tr("This list lacks the notifications of outage mode until the database has stored them."));
    else
        m_searchProblem->clear();
    m_rows.setRows(notificationRows(page.notifications));
    m_next = page.next.value_or(QString());
    m_older->setEnabled(!m_next.isEmpty());
    m_newer->setEnabled(!m_cursors.isEmpty());
    if (!page.notifications.empty() && !std::exchange(m_wasFilled, true))
        return showMessage(m_explained.isEmpty() ? page.notifications.front().idempotencyKey : m_explained);
    if (m_explained.isEmpty())
        Q_EMIT loaded();
    else
        m_detailView->explain(m_explained);
}

void NotificationHistoryView::showMessage(const QString &idempotencyKey)
{
    if (m_view->selectKey(idempotencyKey)) // selecting the row loads its details
        return;
    m_view->clearSelection();
    m_explained = idempotencyKey;
    if (m_wasFilled)
        m_detailView->explain(idempotencyKey);
}

} // namespace mdash::console

#include "moc_notificationhistoryview.cpp"
