#include "pages/alerting/ha/hapage.h"

#include "models/clusterrows.h"
#include "models/texts.h"
#include "pages/alerting/common/alertingnotice.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/contactpoints/receivertestview.h"
#include "pages/alerting/ha/deliverysummary.h"
#include "pages/alerting/ha/incidentexport.h"
#include "pages/alerting/ha/notificationdetailview.h"
#include "pages/alerting/ha/notificationhistoryview.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/card.h"
#include "widgets/filechoice.h"
#include "widgets/icons.h"

#include <QAction>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QTabWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

Badge haBadgeOf(const Result<DeliveryStatus> &totals)
{
    return totals ? deliveryBadge(*totals, totals->problems(), problemsObject) : Badge{{}, State::Unknown};
}

} // namespace

HaPage::HaPage(ClusterClient &client, ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent)
    : Page({u"alerting/ha"_s, tr("Notifications"), tr("Alerting"), u"network"_s}, parent), m_client(client), m_statusFeed(statusFeed),
      m_jobs(jobs), m_summary(new Banner(this)), m_notice(new AlertingNotice(this)), m_owners(ownerColumns()),
      m_ownersView(alertingTable(m_owners, tr("Rule groups"), 0, tr("There are no alert rules yet."), this)), m_tabs(alertingTabs(this)),
      m_history(new NotificationHistoryView(client, jobs, this)), m_test(createTest())
{
    m_tabs->addTab(m_history, tr("Log"));
    m_tabs->addTab(m_ownersView, tr("Rule groups"));
    m_tabs->addTab(m_test, tr("Test from each node"));
    body().addWidget(m_summary);
    body().addWidget(m_notice);
    body().addWidget(m_tabs, 1);
    setFreshness(*m_ownersView, Freshness::Loading);
    createActions();
    connect(m_summary, &Banner::actionTriggered, this, [this] { showFiltered(problemsObject); });
    connect(m_tabs, &QTabWidget::currentChanged, this, &HaPage::refreshTab);
    connect(m_history, &NotificationHistoryView::loaded, this, &HaPage::setReady);
    connect(m_history, &NotificationHistoryView::failed, this, &HaPage::setFailed);
    connect(m_history, &NotificationHistoryView::chosen, this, &Page::objectChanged);
    connect(&m_history->detailView(), &NotificationDetailView::resolved, this, &HaPage::refresh);
    connect(&m_history->detailView(), &NotificationDetailView::ruleRequested, this,
            [this](const QString &uid) { Q_EMIT pageRequested(u"alerting/rules"_s, uid); });
}

void HaPage::createActions()
{
    addAction(tr("Search notifications"), QKeySequence::Find, this, [this] {
        m_tabs->setCurrentWidget(m_history);
        m_history->focusSearch();
    })->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    addAction(icon(u"send"_s), tr("Test a contact point from each node"), this, [this] { m_tabs->setCurrentWidget(m_test); });
    QAction *save = addAction(icon(u"download"_s), tr("Export incident…"), this, [this] {
        chooseFileToWrite(this, tr("Export incident"), u"incident.json"_s,
                          [this, message = m_history->detailView().message().notification](const QString &path) {
                              exportAlertIncident(m_client, m_jobs, message, path);
                          });
    });
    m_dismissAll = needsPermission(changesCluster(addAction(icon(u"x"_s), tr("Dismiss all failed…"), this, &HaPage::confirmDismissAll)),
                                   u"alert.notifications:write"_s);
    m_dismissAll->setVisible(false);
    addPageAction(m_dismissAll);
    addPageAction(save);
}

void HaPage::confirmDismissAll()
{
    if (!m_totals)
        return;
    const ApiCall call =
        ApiCall::submit("POST", u"/api/alerting/notifications/dismiss"_s, jsonOf(NotificationDismissal{m_totals->now, {}}));
    m_notice->confirm(tr("The failed notifications (%1) stay in the list, but no longer count as problems. They are not sent again.")
                          .arg(m_totals->failed),
                      tr("Dismiss all"), [this, call] {
                          runBatch(m_client, m_jobs, this, tr("Dismiss all failed notifications"), {{tr("Notifications"), call}},
                                   [this](const BatchResults &results) {
                                       m_notice->showFailure(results);
                                       refresh();
                                   });
                      });
}

QWidget *HaPage::createTest()
{
    auto *frame = new QWidget(this);
    m_point = new QComboBox(frame);
    auto *send = primary(changesCluster(new QPushButton(icon(u"send"_s), tr("Send a test from each node"), frame)));
    needsPermission(send, u"alert.notifications:write"_s);
    auto *results = new ReceiverTestView(m_client, m_jobs, frame);
    m_point->setAccessibleName(tr("Contact point"));
    m_point->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    auto *row = new QHBoxLayout;
    row->addWidget(new QLabel(tr("Contact point"), frame));
    row->addWidget(m_point);
    row->addWidget(send);
    row->addStretch();
    auto *layout = new QVBoxLayout(frame);
    layout->setContentsMargins(0, 10, 0, 0);
    layout->addLayout(row);
    layout->addWidget(results, 1);
    connect(results, &ReceiverTestView::ended, this, &HaPage::refresh);
    connect(send, &QPushButton::clicked, this, [this, results] {
        if (const auto point = std::ranges::find(m_points, m_point->currentText(), &ListedContactPoint::name); point != m_points.end())
            results->test({*point}, ReceiverTestView::From::EachNode);
    });
    return frame;
}

void HaPage::refresh()
{
    m_statusFeed.refresh();
    const bool isOutageMode = m_client.state().outage.has_value(); // which has the list, but may lack the totals
    if (isOutageMode)
        m_history->refresh();
    fetchDeliveryStatus(m_client, this, DeliveryScope::WithHistory, [this, isOutageMode](const Result<DeliveryStatus> &totals) {
        showTotals(totals);
        if (isOutageMode)
            return;
        if (totals)
            m_history->refresh();
        else
            setFailed(totals.error());
    });
    refreshTab();
}

void HaPage::refreshBadge()
{
    fetchDeliveryStatus(m_client, this, DeliveryScope::Undelivered,
                        [this](const Result<DeliveryStatus> &totals) { Q_EMIT badgeChanged(haBadgeOf(totals)); });
}

void HaPage::showFiltered(const QString &filter)
{
    if (filter == problemsObject)
        showObject(filter);
    else
        m_history->search(filter);
}

void HaPage::showObject(const QString &idempotencyKey)
{
    m_tabs->setCurrentWidget(m_history);
    if (const QStringList parts = idempotencyKey.split(u':'); parts.size() == 4 && parts.front() == "figure"_L1)
        m_history->showFigure(u"%1&from=%2"_s.arg(inAlertingPath(parts[1]), inAlertingPath(parts[2])), parts[3]);
    else if (idempotencyKey == problemsObject || idempotencyKey.startsWith(problemsOfPrefix))
        m_history->showProblems(idempotencyKey.mid(problemsOfPrefix.size()));
    else
        m_history->showMessage(idempotencyKey);
}

void HaPage::refreshTab()
{
    if (m_tabs->currentWidget() == m_ownersView) {
        m_client.fetch<AlertShardsResponse>({.path = u"/api/alerting/shards"_s}, this, [this](const Result<AlertShardsResponse> &shards) {
            showOutcome(*m_ownersView, shards);
            if (shards && m_statusFeed.cluster())
                m_owners.setRows(ownerRows(*shards, m_statusFeed.cluster()->now));
        });
    }
    if (m_tabs->currentWidget() != m_test)
        return;
    m_client.fetch<ListedRouting>({.path = alertRoutingPath + u"/alerts"_s}, this, [this](const Result<ListedRouting> &routing) {
        routing ? showContactPoints(routing->config.contactPoints) : setFailed(routing.error());
    });
}

void HaPage::showContactPoints(const std::vector<ListedContactPoint> &points)
{
    const bool areSame = std::ranges::equal(points, m_points, {}, &ListedContactPoint::name, &ListedContactPoint::name);
    m_points = points;
    if (areSame)
        return;
    const QString chosen = m_point->currentText();
    m_point->clear();
    for (const ListedContactPoint &point : points)
        m_point->addItem(point.name);
    m_point->setCurrentText(chosen);
}

void HaPage::markStale()
{
    if (freshnessOf(*this) == Freshness::Fresh)
        showDeliverySummary(*m_summary, fail(ErrorCode::Unavailable, {}), m_lastProblems);
    Page::markStale();
}

void HaPage::showTotals(const Result<DeliveryStatus> &totals)
{
    m_totals = totals ? std::optional(*totals) : std::nullopt;
    const QStringList down = m_statusFeed.cluster() ? goneNodes(*m_statusFeed.cluster()) : QStringList();
    const QString nodes = down.isEmpty() ? QString() : tr("Nodes that are down: %1.").arg(down.join(u", "_s));
    if (totals)
        m_lastProblems = totals->problems() == 0
                             ? QString()
                             : tr("Undelivered notifications: %2 (as of %1).").arg(timeText(totals->now)).arg(totals->problems());
    showDeliverySummary(*m_summary, totals, totals ? nodes : m_lastProblems);
    m_history->setTotals(m_totals);
    m_dismissAll->setVisible(totals && totals->failed > 0);
    Q_EMIT badgeChanged(haBadgeOf(totals));
}

} // namespace mdash::console

#include "moc_hapage.cpp"
