#include "pages/nodes/nodespage.h"

#include "client/fileio.h"
#include "languages/servertexts.h"
#include "models/clusterrows.h"
#include "models/writerequests.h"
#include "pages/nodes/allnodestab.h"
#include "pages/nodes/configurationtab.h"
#include "pages/nodes/connectivitytab.h"
#include "pages/nodes/crashestab.h"
#include "pages/nodes/logtab.h"
#include "pages/nodes/metricstab.h"
#include "pages/nodes/restartprompt.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/filechoice.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QRegularExpression>
#include <QTabBar>
#include <QTabWidget>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

qsizetype countInState(const ClusterReport &cluster, const QString &state)
{
    return std::ranges::count(cluster.nodes, state, &MemberReport::state);
}

Badge nodesBadge(const ClusterReport &cluster)
{
    const qsizetype ready = countInState(cluster, u"ready"_s);
    if (cluster.health == "unknown"_L1)
        return {{}, State::Unknown};
    if (cluster.health == "ok"_L1 || ready == std::ssize(cluster.nodes))
        return {};
    const qsizetype resting =
        countInState(cluster, u"draining"_s) + countInState(cluster, u"starting"_s) + countInState(cluster, u"outage"_s);
    return {QString::number(std::ssize(cluster.nodes) - ready),
            ready + resting == std::ssize(cluster.nodes) ? State::Degraded : State::Down, u"state:!"_s};
}

} // namespace

NodesPage::NodesPage(ClusterClient &client, ClusterStatusFeed &statusFeed, Jobs &jobs, QWidget *parent)
    : Page({u"nodes"_s, tr("Nodes"), {}, u"server"_s}, parent), m_client(client), m_statusFeed(statusFeed), m_jobs(jobs),
      m_nodes(nodeColumns()), m_prompt(new Banner(this)), m_view(new RowsView(m_nodes, this)), m_tabs(new QTabWidget(this)),
      m_metrics(new MetricsTab(client, this)), m_restartPrompt(new RestartPrompt(client, jobs, this))
{
    auto *bar = new FilterBar(*m_view, tr("Filter the nodes"), this);
    bar->hideFieldUpTo(8);
    createRestartActions(*bar);
    createActions(*bar);
    createTabs();
    m_view->setWideColumn(0);
    m_view->setAccessibleName(tr("Nodes"));
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
    body().addWidget(m_prompt);
    body().addWidget(m_drainProblems);
    body().addWidget(bar);
    body().addWidget(m_view);
    body().addWidget(m_tabs, 1);
    body().addWidget(m_restartPrompt, 1);
    connect(&statusFeed, &ClusterStatusFeed::changed, this, &NodesPage::follow);
    connect(m_prompt, &Banner::actionTriggered, this, [this] { submit(u"drain"_s, tr("Drain %1")); });
    connect(m_prompt, &Banner::cancelled, m_view, qOverload<>(&QWidget::setFocus));
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        const MemberReport *node = selected();
        m_prompt->clear();
        showSelected();
        Q_EMIT objectChanged(node ? node->name : QString(), node ? node->name : QString());
    });
    showSelected();
}

void NodesPage::createActions(FilterBar &bar)
{
    m_drain = destructive(changesCluster(addAction(icon(u"unplug"_s), tr("Drain…"), this, &NodesPage::confirmDrain)));
    m_resume = changesCluster(addAction(icon(u"play"_s), tr("Resume"), this, [this] { submit(u"resume"_s, tr("Resume %1")); }));
    m_diagnostics = addAction(icon(u"download"_s), tr("Diagnostics…"), this, [this] {
        const MemberReport *node = selected();
        const QString name = QString(node ? node->name : QString()).replace(QRegularExpression(u"[^\\w.-]"_s), u"_"_s);
        chooseFileToWrite(this, tr("Save the diagnostics"), u"diagnostics-%1.json"_s.arg(name),
                          [this](const QString &path) { saveDiagnostics(path); });
    });
    QAction *reload = changesCluster(addAction(icon(u"refresh-cw"_s), tr("Reload provisioning"), this, [this] {
        // reloads all kinds of provisioning files
        const ApiCall call = ApiCall::submit("POST", u"/api/admin/provisioning/dashboards/reload"_s);
        runBatch(m_client, m_jobs, this, tr("Reload provisioning"),
                 {{.subject = m_client.state().nodeName, .call = call, .idempotency = WriteRequest::Idempotency::Idempotent}}, {});
    }));
    reload->setToolTip(tr("Applies the provisioning files now. Settings are read only when a node starts."));
    addPageAction(reload);
    for (QAction *action : {m_drain, m_resume, m_diagnostics})
        bar.add(action);
}

void NodesPage::createRestartActions(FilterBar &bar)
{
    m_restart = changesCluster(addAction(icon(u"rotate-ccw"_s), tr("Restart…"), this, [this] {
        if (const MemberReport *node = selected())
            m_restartPrompt->open(node->id);
    }));
    bar.add(m_restart);
    addPageAction(changesCluster(addAction(icon(u"rotate-ccw"_s), tr("Rolling restart…"), this, [this] { m_restartPrompt->open({}); })));
    connect(m_restartPrompt, &RestartPrompt::openChanged, this, [this](bool isOpen) {
        m_prompt->clear();
        m_tabs->setVisible(!isOpen);
        m_view->setFocus();
    });
    connect(m_restartPrompt, &RestartPrompt::started, this, [this] {
        if (isVisible())
            Q_EMIT pageRequested(u"maintenance"_s, {});
    });
}

void NodesPage::createTabs()
{
    m_tabs->setDocumentMode(true);
    m_tabs->setAccessibleName(tr("Selected node details"));
    for (QToolButton *arrow : m_tabs->tabBar()->findChildren<QToolButton *>())
        arrow->setAccessibleName(arrow->objectName() == "ScrollLeftButton"_L1 ? tr("Earlier tabs") : tr("Later tabs"));
    m_tabs->addTab(m_metrics, tr("Metrics"));
    m_tabs->addTab(new ConfigurationTab(m_client, this), tr("Configuration"));
    m_tabs->addTab(new LogTab(m_client, this), tr("Log"));
    m_tabs->addTab(new ConnectivityTab(m_client, this), tr("Connectivity"));
    const int all = m_tabs->addTab(new AllNodesTab(m_client, this), tr("All nodes"));
    m_tabs->addTab(new CrashesTab(m_client, m_jobs, this), tr("Crashes"));
    addAction(tr("Query all nodes"), this, [this, all] { m_tabs->setCurrentIndex(all); });
    connect(m_tabs, &QTabWidget::currentChanged, this, &NodesPage::refreshTab);
    const auto onCharts = [this] {
        if (m_statusFeed.isCurrent() && progress() == Progress::Loading)
            setReady();
    };
    connect(&m_metrics->charts(), &NodeCharts::responseReceived, this, onCharts);
    connect(&m_metrics->charts(), &NodeCharts::failed, this, onCharts);
}

void NodesPage::refresh()
{
    m_statusFeed.refresh();
}

void NodesPage::refreshBadge()
{
    if (m_statusFeed.cluster())
        Q_EMIT badgeChanged(nodesBadge(*m_statusFeed.cluster()));
}

void NodesPage::follow()
{
    const auto &cluster = m_statusFeed.cluster();
    refreshBadge();
    if (cluster && (isVisible() || !m_statusFeed.isCurrent())) // during an outage, nothing refreshes a page when it is opened
        m_nodes.setRows(nodeRows(*cluster));
    m_view->setMinimumHeight(std::min(m_view->sizeHint().height(), 9 * fontMetrics().height())); // a long tab must not push nodes out
    if (!isVisible())
        return;
    if (const QString problems = cluster ? drainProblemsOf(*cluster) : QString(); problems.isEmpty())
        m_drainProblems->clear();
    else
        m_drainProblems->showMessage(State::Warning, {}, problems);
    if (cluster) {
        selectRequested();
        showSelected(); // even with stale rows: logs and direct requests can work without the database
    }
    const bool awaitsCharts = progress() == Progress::Loading && m_tabs->currentWidget() == m_metrics && !m_metrics->charts().hasResponse();
    if (m_statusFeed.error())
        setFailed(*m_statusFeed.error());
    else if (m_statusFeed.isCurrent() && !awaitsCharts)
        setReady();
}

void NodesPage::showObject(const QString &name)
{
    if (name == "tab:crashes"_L1) {
        m_tabs->setCurrentWidget(findChild<CrashesTab *>());
        Q_EMIT objectChanged(name, tr("Crashes"));
        return;
    }
    m_pendingSelection = name;
    selectRequested();
}

/// Initially selects the node that served the report.
void NodesPage::selectRequested()
{
    const auto &cluster = m_statusFeed.cluster();
    if (!cluster || m_nodes.rowCount() == 0)
        return;
    const QString name = std::exchange(m_pendingSelection, {});
    auto node = std::ranges::find(cluster->nodes, name, &MemberReport::name);
    if (node == cluster->nodes.end() && !m_view->currentIndex().isValid() && m_statusFeed.respondingNode())
        node = std::ranges::find(cluster->nodes, m_statusFeed.respondingNode()->id, &MemberReport::id);
    if (node != cluster->nodes.end())
        m_view->setCurrentIndex(m_view->rows().mapFromSource(m_nodes.find(node->id)));
}

const MemberReport *NodesPage::selected() const
{
    const auto &cluster = m_statusFeed.cluster();
    if (!cluster)
        return nullptr;
    const auto node = std::ranges::find(cluster->nodes, m_view->selectedKeys().value(0), &MemberReport::id);
    return node == cluster->nodes.end() ? nullptr : &*node;
}

void NodesPage::showSelected()
{
    const MemberReport *node = selected();
    m_drain->setEnabled(node && node->state == "ready"_L1);
    m_resume->setEnabled(node && node->state == "draining"_L1);
    m_restart->setEnabled(node && (node->state == "ready"_L1 || node->state == "draining"_L1));
    m_diagnostics->setEnabled(node != nullptr);
    m_tabs->setEnabled(node != nullptr);
    refreshTab();
}

void NodesPage::refreshTab()
{
    const MemberReport *node = selected();
    auto *tab = qobject_cast<NodeTab *>(m_tabs->currentWidget());
    if (const auto &cluster = m_statusFeed.cluster(); cluster && node && tab)
        tab->refresh(*cluster, *node);
}

void NodesPage::confirmDrain()
{
    const MemberReport *node = selected();
    const auto &cluster = m_statusFeed.cluster();
    if (!node || !cluster)
        return;
    const qsizetype others = countInState(*cluster, u"ready"_s) - 1;
    const QString impact =
        others > 0 && !node->ifLost.isEmpty() ? serverText(node->ifLost)
        : others > 0
            ? tr("Load balancers stop sending it requests. Its live connections and alert rules move to other nodes. Nodes that stay ready: %1.")
                  .arg(others)
            : tr("No other node is ready: load balancers will have no node to send requests to, and no node will record alerts.");
    m_prompt->confirmDestructive(tr("Drain %1?").arg(node->name), impact, tr("Drain node"),
                                 others > 0 && node->ifLost.isEmpty() ? QString() : node->name);
}

/// %1 in @p title is replaced by the node's name.
void NodesPage::submit(const QString &verb, const QString &title)
{
    m_prompt->clear();
    m_view->setFocus();
    if (const MemberReport *node = selected()) {
        const ApiCall call = ApiCall::submit("POST", u"/api/cluster/nodes/%1/%2"_s.arg(node->id, verb));
        runBatch(m_client, m_jobs, this, title.arg(node->name), {{node->name, call}}, [this](const BatchResults &) { refresh(); });
    }
}

void NodesPage::saveDiagnostics(const QString &path)
{
    const MemberReport *node = selected();
    if (!node)
        return;
    const auto save = [path](const ApiResponse &response) {
        return writeAtomically(path, {response.body.constData(), static_cast<std::size_t>(response.body.size())});
    };
    const ApiCall call{.path = u"/api/cluster/nodes/%1/diagnostics"_s.arg(node->id)};
    runBatch(m_client, m_jobs, this, tr("Save the diagnostics of %1 to %2").arg(node->name, path), {{node->name, call, save}}, {});
}

} // namespace mdash::console

#include "moc_nodespage.cpp"
