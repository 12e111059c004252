#include "client/clusterstatusfeed.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

QString otherVersionMessage(const QString &node, const QString &version)
{
    const QString own = QCoreApplication::applicationVersion();
    if (version.section(u'.', 0, 1) == own.section(u'.', 0, 1))
        return {};
    return ClusterStatusFeed::tr("%1 runs %2, and this console is %3. Features that only one of them supports are not shown.")
        .arg(node, version, own);
}

ClusterStatusFeed::ClusterStatusFeed(ClusterClient &client, QObject *parent)
    : QObject(parent), m_client(client), m_watch(client), m_balancer(client)
{
    connect(&client, &ClusterClient::failedOver, this, &ClusterStatusFeed::refresh);
    connect(&client, &ClusterClient::stateChanged, this, &ClusterStatusFeed::followConnection);
    connect(&m_watch, &NodePoller::changed, this, [this] { update(); });
    connect(&m_balancer, &BalancerPoller::changed, this, [this] {
        m_watch.poll();
        if (balancer().isFailing())
            m_faultPoll.start(2s);
        update(true);
    });
    m_faultPoll.setSingleShot(true);
    connect(&m_faultPoll, &QTimer::timeout, this, [this] {
        pollAddresses();
        update(hasLostAllNodes()); // views treat a problem as outdated unless it is confirmed
    });
    connect(&m_outagePoll, &QTimer::timeout, this, &ClusterStatusFeed::checkDatabase);
    followConnection();
}

bool ClusterStatusFeed::isCurrent() const
{
    return m_reported && !m_error && !m_isOutdated && m_isOnline && m_databaseFault.isEmpty();
}

bool ClusterStatusFeed::isDisconnected() const
{
    const ConnectionState::Phase phase = m_client.state().phase;
    return phase == ConnectionState::Phase::Searching || phase == ConnectionState::Phase::CertificateNeeded;
}

bool ClusterStatusFeed::hasLostAllNodes() const
{
    const auto responds = [](const NodeProbeResult &probe) { return probe.wasReached && probe.silentSince == 0; };
    if (!isDisconnected() || balancer().state == BalancerStatus::State::Up || std::ranges::any_of(m_watch.probes(), responds))
        return false;
    return balancer().state == BalancerStatus::State::NoNode || std::ranges::any_of(m_watch.probes(), &NodeProbeResult::wasReached);
}

const MemberReport *ClusterStatusFeed::respondingNode() const
{
    if (!m_reported)
        return nullptr;
    const auto found = std::ranges::find(m_reported->nodes, true, &MemberReport::self);
    return found == m_reported->nodes.end() ? nullptr : &*found;
}

void ClusterStatusFeed::pollAddresses()
{
    m_watch.poll();
    m_balancer.poll();
    if (isDisconnected() || balancer().isFailing())
        m_faultPoll.start(2s);
}

void ClusterStatusFeed::refresh()
{
    pollAddresses();
    if (std::exchange(m_isFetching, true))
        return;
    m_client.fetch<ClusterReport>({.path = u"/api/cluster"_s}, this, [this](const Result<ClusterReport> &report) {
        m_isFetching = false;
        if (report)
            apply(*report);
        else
            m_error = report.error();
        update(true);
    });
}

void ClusterStatusFeed::apply(const ClusterReport &report)
{
    m_reported = report;
    m_respondedAt = QDateTime::currentMSecsSinceEpoch();
    m_isOutdated = false;
    m_error.reset();
    QStringList addresses;
    for (const MemberReport &node : report.nodes) {
        if (node.state != "gone"_L1)
            addresses.append(node.url.isEmpty() ? node.address : node.url);
    }
    m_client.addKnownNodes(addresses, report.publicUrl);
    m_balancer.followAddress();
    m_watch.setCluster(report);
}

void ClusterStatusFeed::markOutdated()
{
    if (!std::exchange(m_isOutdated, true))
        update();
}

void ClusterStatusFeed::followConnection()
{
    const ConnectionState &state = m_client.state();
    m_balancer.followAddress();
    if (isDisconnected() && (m_isOnline || !m_faultPoll.isActive()))
        pollAddresses();
    if (state.databaseFault.isEmpty()) {
        m_outagePoll.stop();
        m_findings.clear();
        fetchOutageSender();
    } else if (!m_outagePoll.isActive()) {
        m_watch.forgetResponses();
        m_watch.poll();
        m_outagePoll.start(300ms); // time for the other nodes to report whether they are affected too
    }
    const bool hasReturned = state.databaseFault.isEmpty() && !std::exchange(m_databaseFault, {}).isEmpty();
    const bool wasOnline = std::exchange(m_isOnline, state.phase == ConnectionState::Phase::Online);
    if (!hasReturned && wasOnline == m_isOnline)
        return;
    m_isOutdated = true;
    m_watch.forgetResponses();
    if (wasOnline && !state.isBalancer && !state.node.isEmpty() && state.phase == ConnectionState::Phase::Searching)
        m_watch.recordSilent(state.nodeName);
    update(true);
    if (hasReturned)
        Q_EMIT databaseReturned();
}

std::optional<OutageReport> ClusterStatusFeed::outage() const
{
    std::optional<OutageReport> outage = m_client.state().outage;
    // Nodes whose workers get no connection stay ready, so only the failed status shows it.
    if (!outage || (m_databaseFault.isEmpty() && !outage->alertingOnly && !(outage->reads && m_error)))
        return std::nullopt;
    QStringList senders;
    for (const MemberReport &node : m_reported.value_or(ClusterReport()).nodes) {
        if (m_watch.probes().value(node.id).readiness.value_or(Readiness()).outage.value_or(OutageReport()).sends)
            senders.append(node.name);
    }
    outage->sender = senders.isEmpty() ? m_outageSender : senders.join(u", "_s);
    return outage;
}

/// For a console that reaches only the load balancer.
void ClusterStatusFeed::fetchOutageSender()
{
    if (!m_client.state().outage.value_or(OutageReport()).reads)
        return m_outageSender.clear();
    if (std::exchange(m_isFetchingSender, true))
        return;
    m_client.fetch<OutageStatus>({.path = u"/api/outage"_s}, this, [this](const Result<OutageStatus> &status) {
        m_isFetchingSender = false;
        const QString sender = status.value_or(OutageStatus()).outage.value_or(OutageReport()).sender;
        if (std::exchange(m_outageSender, sender) != sender)
            update();
    });
}

void ClusterStatusFeed::fetchFindings()
{
    if (std::exchange(m_isFetchingFindings, true))
        return;
    const ApiCall call{.path = u"/api/cluster/outage?allow=outage"_s, .deadline = 5s};
    m_client.fetch<OutageReadiness>(call, this, [this](const Result<OutageReadiness> &report) {
        m_isFetchingFindings = false;
        if (m_databaseFault.isEmpty())
            return;
        m_findings = report.value_or(OutageReadiness()).nodes;
        if (report && m_respondedAt == 0) {
            m_reported = ClusterReport();
            for (const NodeOutageReadiness &node : m_findings) {
                m_reported->nodes.emplace_back().id = node.id;
                m_reported->nodes.back().name = node.name;
            }
        }
        // Without outage mode, a node lists only itself.
        for (const MemberReport &node : m_reported.value_or(ClusterReport()).nodes) {
            if (report && node.state != "gone"_L1 && std::ranges::count(m_findings, node.id, &NodeOutageReadiness::id) == 0)
                m_findings.push_back({node.id, node.name});
        }
        update(true);
    });
}

void ClusterStatusFeed::checkDatabase()
{
    fetchOutageSender();
    const bool worksElsewhere =
        std::ranges::any_of(m_watch.probes(), [](const NodeProbeResult &each) { return each.readiness && each.readiness->isReady; });
    m_databaseFault = worksElsewhere ? QString() : m_client.state().databaseFault;
    if (worksElsewhere)
        m_findings.clear();
    else
        fetchFindings();
    if (!worksElsewhere && !m_error)
        m_error = Error{ErrorCode::Unavailable, m_databaseFault, u"database.unavailable"_s, {}};
    if (m_client.state().phase == ConnectionState::Phase::SignInNeeded)
        m_client.retryNow(); // without a session, the client does not poll its node
    m_watch.poll();
    m_outagePoll.start(worksElsewhere ? 300ms : 2s);
    update(!worksElsewhere);
}

ClusterReport ClusterStatusFeed::corrected(const ClusterReport &reported) const
{
    ClusterReport report = correctedReport(reported, m_watch.probes(), isCurrent(), m_databaseFault);
    if (isDisconnected())
        applyProbes(report.nodes, m_watch.probes());
    for (MemberReport &node : report.nodes) {
        node.self = node.self && m_isOnline && !isThroughBalancer();
        const auto found = std::ranges::find(m_findings, node.id, &NodeOutageReadiness::id);
        if (node.state == "unknown"_L1 && found != m_findings.end() && (found->hosts || found->outage)) // only its peers reach it
            node.state = unreadyStateOf(found->outage);
    }
    if (hasLostAllNodes()) {
        report.health = u"down"_s;
        report.message = {{}, tr("No node is responding."), {}};
    } else if (balancer().isFailing() && report.health == "ok"_L1) {
        report.health = u"degraded"_s;
        report.message = {{}, tr("The nodes are ready, but do not respond through the load balancer."), {}};
    }
    return report;
}

void ClusterStatusFeed::update(bool isForced)
{
    const auto before = m_cluster;
    if (m_reported)
        m_cluster = corrected(*m_reported);
    if ((m_cluster || m_error) && (isForced || m_cluster != before))
        Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_clusterstatusfeed.cpp"
