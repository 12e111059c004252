#include "pages/alerting/ha/hapage.h"

#include "models/texts.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/contactpoints/receivertestview.h"
#include "pages/alerting/ha/incidentexport.h"
#include "pages/alerting/ha/messageledgerview.h"
#include "pages/alerting/ha/messagestory.h"
#include "pages/alerting/ha/outageview.h"
#include "widgets/banner.h"
#include "widgets/filechoice.h"
#include "widgets/icons.h"

#include <QAction>
#include <QComboBox>
#include <QDateTime>
#include <QLabel>
#include <QPushButton>
#include <QTabWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QStringList goneNodes(const ClusterReport &cluster)
{
    QStringList names;
    for (const MemberReport &node : cluster.nodes) {
        if (node.state == "gone"_L1)
            names.append(node.name);
    }
    return names;
}

} // namespace

HaPage::HaPage(ClusterClient &client, ClusterNews &news, Jobs &jobs, QWidget *parent)
    : Page({u"alerting/ha"_s, tr("HA"), tr("Alerting"), u"network"_s}, parent), m_client(client), m_news(news), m_jobs(jobs),
      m_summary(new Banner(this)), m_nodes(evaluatorColumns()), m_holders(holderColumns()), m_tabs(alertingTabs(this)),
      m_ledger(new MessageLedgerView(client, jobs, this)), m_outage(new OutageView(client, this)), m_test(makeTest())
{
    RowsView *nodes = alertingTable(m_nodes, tr("Nodes"), 1, tr("Only server administrators see the nodes."), this);
    nodes->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
    m_tabs->addTab(m_ledger, tr("Notifications"));
    m_tabs->addTab(alertingTable(m_holders, tr("Groups of rules"), 0, tr("There are no alert rules yet."), this), tr("Groups of rules"));
    m_tabs->addTab(m_outage, tr("Simulate"));
    m_tabs->addTab(m_test, tr("Test from each node"));
    body().addWidget(m_summary);
    body().addWidget(nodes);
    body().addWidget(m_tabs, 1);
    setTabOrder(nodes, m_tabs);
    makeActs();
    connect(&news, &ClusterNews::changed, this, [this] {
        if (isVisible())
            showNodes();
    });
    connect(m_tabs, &QTabWidget::currentChanged, this, &HaPage::refreshTab);
    connect(m_ledger, &MessageLedgerView::loaded, this, &HaPage::setReady);
    connect(m_ledger, &MessageLedgerView::failed, this, &HaPage::setFailed);
    connect(m_ledger, &MessageLedgerView::chosen, this, &Page::objectChanged);
    connect(&m_ledger->story(), &MessageStory::settled, this, &HaPage::refresh);
    connect(&m_ledger->story(), &MessageStory::ruleWanted, this,
            [this](const QString &uid) { Q_EMIT pageWanted(u"alerting/rules"_s, uid); });
}

void HaPage::makeActs()
{
    addAction(icon(u"unplug"_s), tr("Simulate a node that is down"), this, [this] { m_tabs->setCurrentWidget(m_outage); });
    addAction(icon(u"send"_s), tr("Test a contact point from each node"), this, [this] { m_tabs->setCurrentWidget(m_test); });
    QAction *save = addAction(icon(u"download"_s), tr("Export incident…"), this, [this] {
        chooseFileToWrite(this, tr("Export incident"), u"incident.json"_s,
                          [this, message = m_ledger->story().message().notification](const QString &path) {
                              exportAlertIncident(m_client, m_jobs, message, path);
                          });
    });
    auto *corner = new QWidget(this);
    auto *row = new QHBoxLayout(corner);
    row->setContentsMargins({});
    addAlertingButtons(*row, {save});
    m_tabs->setCornerWidget(corner);
}

QWidget *HaPage::makeTest()
{
    auto *frame = new QWidget(this);
    m_point = new QComboBox(frame);
    auto *send = changesCluster(new QPushButton(icon(u"send"_s), tr("Send a test from each node"), frame));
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
    m_news.refresh();
    m_client.ask<AlertShardsAnswer>({.path = u"/api/alerting/shards"_s}, this, [this](const Result<AlertShardsAnswer> &shards) {
        m_shards = shards.value_or(m_shards); // the messages are worth showing without it
        m_client.ask<NotificationList>({.path = u"/api/alerting/notifications"_s}, this, [this](const Result<NotificationList> &list) {
            if (!list)
                return setFailed(list.error());
            m_newest = *list;
            showNodes();
            showSummary();
            m_ledger->refresh(*list);
        });
    });
    refreshTab();
}

void HaPage::refreshBadge()
{
    m_client.ask<NotificationList>({.path = u"/api/alerting/notifications"_s}, this, [this](const Result<NotificationList> &list) {
        if (!list)
            return;
        m_newest = *list;
        showSummary();
    });
}

void HaPage::showObject(const QString &nkey)
{
    m_tabs->setCurrentWidget(m_ledger);
    m_ledger->showMessage(nkey);
}

void HaPage::refreshTab()
{
    if (m_tabs->currentWidget() == m_outage)
        m_outage->refresh();
    if (m_tabs->currentWidget() != m_test)
        return;
    m_client.ask<ListedRouting>({.path = alertRoutingPath + u"/alerts"_s}, this, [this](const Result<ListedRouting> &routing) {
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

void HaPage::showNodes()
{
    if (!m_news.cluster())
        return;
    const ClusterReport &cluster = *m_news.cluster();
    m_nodes.setRows(evaluatorRows(cluster, m_shards, m_newest.notifications));
    m_holders.setRows(holderRows(m_shards, cluster.now));
    m_outage->setCluster(cluster);
}

void HaPage::showSummary()
{
    const qint64 now = m_news.cluster() ? m_news.cluster()->now : QDateTime::currentMSecsSinceEpoch();
    qint64 waiting = 0, lost = 0, dead = 0, oldest = now;
    for (const NotificationEntry &message : m_newest.notifications) {
        if (message.kind == "test"_L1) // whoever tested has seen the result
            continue;
        lost += message.state == "unknown"_L1;
        dead += message.state == "dead"_L1;
        if (message.state == "queued"_L1 || message.state == "claimed"_L1 || message.state == "sending"_L1) {
            ++waiting;
            oldest = std::min(oldest, message.decidedAt);
        }
    }
    QStringList sentences;
    if (waiting > 0)
        sentences.append(tr("The oldest has waited for %1.").arg(durationText(now - oldest)));
    if (const QStringList gone = m_news.cluster() ? goneNodes(*m_news.cluster()) : QStringList(); !gone.isEmpty())
        sentences.append(tr("Gone: %1.").arg(gone.join(u", "_s)));
    sentences.append(m_shards.mode == "all"_L1
                         ? tr("Every node evaluates every rule; one of them writes what it found, and one sends each message.")
                     : m_shards.mode == "shard"_L1 ? tr("Each node evaluates its share of the rules, and one sends each message.")
                                                   : tr("One node sends each message."));
    const State state = dead > 0 ? State::Down : lost > 0 ? State::Warning : waiting > 0 ? State::Degraded : State::Ok;
    m_summary->say(state, state == State::Ok ? tr("All told.") : tr("%1 waiting, %2 unknown, %3 dead.").arg(waiting).arg(lost).arg(dead),
                   sentences.join(u' '));
    Q_EMIT badgeChanged({dead + lost > 0 ? QString::number(dead + lost) : QString(), state == State::Ok ? State::None : state});
}

} // namespace mdash::console

#include "moc_hapage.cpp"
