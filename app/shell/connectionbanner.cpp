#include "shell/connectionbanner.h"

#include "models/hostdiagnosis.h"
#include "models/texts.h"
#include "widgets/banner.h"

#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {
namespace {

/// Empty if no organisation is in shadow mode.
QString shadowModeMessage(const std::optional<ClusterReport> &cluster)
{
    if (!cluster)
        return {};
    const auto found = std::ranges::find(cluster->warnings, u"alert-shadow-mode"_s, &ClusterWarningReport::kind);
    return found == cluster->warnings.end() ? QString() : QString(found->text + u' ' + found->advice);
}

QString outageAccessMessage(const OutageReport &outage)
{
    if (outage.alertingOnly)
        return ConnectionBanner::tr(
            "Dashboards, silences and signing in work. Changes to alert rules, notification settings and data sources do not.");
    if (!outage.reads)
        return ConnectionBanner::tr("This node serves no dashboards until it is back.");
    return outage.silences ? ConnectionBanner::tr("Dashboards, alerts and silences work. Saving, passwords and history do not.")
                           : ConnectionBanner::tr("Dashboards work. Silences and other changes do not.");
}

QString outageModeMessage(const OutageReport &outage)
{
    const QString since = outage.alertingOnly ? ConnectionBanner::tr("Alerting has been unable to use the database since %1.")
                                              : ConnectionBanner::tr("Outage mode: the database has been unavailable since %1.");
    QStringList sentences{since.arg(timeText(outage.since)), outageAccessMessage(outage)};
    if (outage.authorised)
        sentences.append(ConnectionBanner::tr("An operator has authorised this node to serve without a majority of the nodes."));
    if (outage.isolated)
        sentences.append(ConnectionBanner::tr("This node reaches no other node, and sends only firing alerts."));
    else if (!outage.sender.isEmpty())
        sentences.append(ConnectionBanner::tr("%1 sends the notifications.").arg(outage.sender));
    return sentences.join(u' ');
}

QStringList plainHttpQuestion()
{
    return {ConnectionBanner::tr("The console cannot fail over."),
            ConnectionBanner::tr("It needs TLS on the nodes, or your permission to send them your credentials unencrypted.")};
}

} // namespace

ConnectionBanner::ConnectionBanner(ClusterClient &client, ClusterStatusFeed &statusFeed, QWidget *parent)
    : QWidget(parent), m_client(client), m_statusFeed(statusFeed), m_banner(new Banner(this)), m_plainHttp(new Banner(this))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(m_banner);
    column->addWidget(m_plainHttp);
    column->setSpacing(0);
    auto *refuse = new QPushButton(tr("Do not allow"), m_plainHttp);
    m_plainHttp->layout()->addWidget(refuse);
    connect(refuse, &QPushButton::clicked, &client, [&client] { client.allowPlainHttp(false); });
    connect(m_plainHttp, &Banner::actionTriggered, &client, [&client] { client.allowPlainHttp(true); });
    connect(&client, &ClusterClient::plainHttpChanged, this, &ConnectionBanner::follow);
    m_showDelay.setSingleShot(true);
    m_showDelay.setInterval(1500ms);
    connect(&m_showDelay, &QTimer::timeout, this, &ConnectionBanner::showSearch);
    connect(m_banner, &Banner::actionTriggered, this, [this] { m_offersPlainHttp ? m_client.allowPlainHttp(true) : m_client.retryNow(); });
    connect(&client, &ClusterClient::stateChanged, this, &ConnectionBanner::follow);
    connect(&statusFeed, &ClusterStatusFeed::changed, this, [this, &statusFeed] {
        if (const MemberReport *node = statusFeed.respondingNode())
            m_otherVersion = otherVersionMessage(node->name, node->version);
        follow();
    });
}

void ConnectionBanner::follow()
{
    const ConnectionState &state = m_client.state();
    const bool isOnline = state.phase == ConnectionState::Phase::Online;
    m_wasOnline = m_wasOnline || isOnline;
    askAboutPlainHttp();
    if (!m_statusFeed.databaseFault().isEmpty()) {
        m_showDelay.stop();
        return showDatabaseFault();
    }
    if (state.phase == ConnectionState::Phase::Searching && m_wasOnline) {
        if (m_banner->hasMessage())
            showSearch();
        else if (!m_showDelay.isActive())
            m_showDelay.start();
        return;
    }
    m_showDelay.stop();
    if (m_statusFeed.balancer().isFailing() && m_wasOnline && (!isOnline || state.problem.isEmpty()))
        showBalancerFault();
    else if (const auto outage = m_statusFeed.outage(); isOnline && outage)
        m_banner->showMessage(State::Warning, outage->alertingOnly ? tr("Outage mode.") : QString(), outageModeMessage(*outage));
    else if (isOnline && !state.problem.isEmpty())
        m_banner->showMessage(State::Warning, {}, state.problem);
    else if (const QString shadowMode = shadowModeMessage(m_statusFeed.cluster()); isOnline && !shadowMode.isEmpty())
        m_banner->showMessage(State::Warning, tr("Shadow mode."), shadowMode);
    else if (isOnline && !m_otherVersion.isEmpty())
        m_banner->showMessage(State::Info, tr("Different version."), m_otherVersion);
    else
        m_banner->clear();
}

bool ConnectionBanner::needsPlainHttpDecision() const
{
    const ClusterAddresses &addresses = m_client.addresses();
    const bool hasAlternative = addresses.advertised().size() > 1 || !addresses.balancer().isEmpty();
    const bool wouldHelp = hasAlternative && m_statusFeed.databaseFault().isEmpty() && !m_statusFeed.hasLostAllNodes();
    return wouldHelp && addresses.hasPlainHttpNodes() && !addresses.allowsPlainHttp().has_value();
}

/// While the load balancer fails, its banner has the question.
void ConnectionBanner::askAboutPlainHttp()
{
    if (!needsPlainHttpDecision() || (m_wasOnline && m_statusFeed.balancer().isFailing()))
        return m_plainHttp->clear();
    const QStringList question = plainHttpQuestion();
    m_plainHttp->showMessage(State::Info, question.first(), question.last(), tr("Allow plain HTTP"));
}

void ConnectionBanner::showSearch()
{
    m_offersPlainHttp = false;
    if (m_statusFeed.hasLostAllNodes())
        m_banner->showMessage(State::Down, tr("No node is responding."), m_client.state().problem, tr("Retry now"));
    else if (m_statusFeed.balancer().isFailing())
        showBalancerFault();
    else
        m_banner->showMessage(State::Warning, tr("Connection lost. Reconnecting."), m_client.state().problem, tr("Retry now"));
}

void ConnectionBanner::showBalancerFault()
{
    const ConnectionState &state = m_client.state();
    QStringList sentences{m_statusFeed.balancer().problem, tr("Users may be unable to connect.")};
    if (state.phase == ConnectionState::Phase::Online && !state.isBalancer)
        sentences.append(tr("The console is connected directly to %1.").arg(state.nodeName));
    else if (m_client.addresses().hasPlainHttpNodes() && m_client.addresses().allowsPlainHttp() == false)
        sentences.append(tr("To fail over, allow plain HTTP in the node menu of the toolbar."));
    m_offersPlainHttp = needsPlainHttpDecision();
    if (m_offersPlainHttp)
        sentences += plainHttpQuestion();
    m_banner->showMessage(State::Down, tr("The load balancer is unavailable."), sentences.join(u' '),
                          m_offersPlainHttp ? tr("Allow plain HTTP") : QString());
}

void ConnectionBanner::showDatabaseFault()
{
    QStringList unready, unknown, messages;
    for (const MemberReport &node : m_statusFeed.cluster().value_or(ClusterReport()).nodes) {
        if (node.state != "outage"_L1)
            (node.state == "unready"_L1 ? unready : unknown).append(node.name);
    }
    const auto outage = m_statusFeed.outage();
    if (outage)
        messages.append(outageModeMessage(*outage));
    else if (!unready.isEmpty())
        messages.append(tr("Not ready: %1.").arg(unready.join(u", "_s)));
    if (!unknown.isEmpty())
        messages.append(tr("Status unknown: %1.").arg(unknown.join(u", "_s)));
    if (!outage)
        messages.append(tr("The nodes resume automatically when the database is back."));
    const QString missingPrimary = diagnoseHosts(m_statusFeed.findings()).missingPrimary;
    m_banner->showMessage(State::Down, missingPrimary.isEmpty() ? m_statusFeed.databaseFault() : missingPrimary, messages.join(u' '));
}

} // namespace mdash::console

#include "moc_connectionbanner.cpp"
