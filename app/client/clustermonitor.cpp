#include "client/clustermonitor.h"

#include "api/alerting/deliverystatus.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {
namespace {

/// Returns an empty string unless a notification has failed or has been pending for more than five minutes.
QString undeliveredMessage(const DeliveryStatus &status)
{
    const bool isTimedOut = std::chrono::seconds(status.oldestPendingSeconds) > 5min;
    QStringList names;
    for (const ReceiverDeliveryStatus &receiver : status.receivers) {
        if (receiver.failed > 0 || (isTimedOut && receiver.overdue > 0))
            names.append(receiver.name);
    }
    if (names.isEmpty())
        return {};
    return ClusterMonitor::tr("Notifications to %1: %2 overdue, %3 failed.")
        .arg(names.join(u", "_s), QString::number(status.overdue), QString::number(status.failed));
}

} // namespace

struct ClusterMonitor::Target : QObject
{
    Target(Profile watched, const QString &certificatesFile) : profile(std::move(watched)), trusted(certificatesFile) {}

    Profile profile;
    TrustedCertificates trusted;
    HttpClient http{trusted};
    QString lateMessage; // message based on the last response
    bool seesMessages = false;
};

ClusterMonitor::ClusterMonitor(QString certificatesFile, ClientOf clientOf, QObject *parent)
    : QObject(parent), m_certificatesFile(std::move(certificatesFile)), m_clientOf(std::move(clientOf))
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &ClusterMonitor::poll);
}

ClusterMonitor::~ClusterMonitor() = default;

void ClusterMonitor::watch(const std::vector<Profile> &profiles)
{
    m_round.reset();
    auto before = std::exchange(m_targets, {});
    for (const Profile &profile : profiles) {
        if (!profile.isWatched)
            continue;
        const auto same = std::ranges::find_if(before, [&](const auto &post) { return post && post->profile == profile; });
        m_targets.push_back(same == before.end() ? std::make_unique<Target>(profile, m_certificatesFile) : std::move(*same));
    }
    poll();
}

void ClusterMonitor::poll()
{
    m_next.stop();
    m_round = std::make_unique<QObject>();
    m_probes.clear();
    for (const auto &target : m_targets)
        probe(*target);
    if (m_targets.empty())
        Q_EMIT polled({});
}

void ClusterMonitor::probe(Target &target)
{
    // reloaded for each poll, because certificates get renewed
    const auto tls = tlsOf(target.profile, m_passphraseOf ? m_passphraseOf(target.profile) : Secret());
    if (!tls)
        return report(target, HealthProblem::Untrusted, tls.error().detail);
    target.trusted.use(*tls);
    fetchDeliveryStatus(target);
    const QList<QUrl> nodes =
        target.profile.addresses() + QUrl::fromStringList(m_knownNodesOf ? m_knownNodesOf(target.profile) : QStringList());
    const auto *search = new NodeFinder(target.http, nodes, m_round.get());
    connect(search, &NodeFinder::ended, this, [this, &target](const NodeFinder::Found &found) {
        if (found.isReady)
            probeBalancer(target, found);
        else if (!found.node.isEmpty())
            report(target, found.isDatabaseUnavailable ? HealthProblem::NoDatabase : HealthProblem::NotReady, {}, found.roundTripMs);
        else
            report(target, found.certificate ? HealthProblem::Untrusted : HealthProblem::NoNode, found.problem);
    });
}

void ClusterMonitor::probeBalancer(Target &target, const NodeFinder::Found &ready)
{
    const auto conclude = [this, &target](const NodeFinder::Found &found) {
        if (found.node.isEmpty())
            return report(target, found.certificate ? HealthProblem::Untrusted : HealthProblem::NoBalancer, found.problem);
        report(target, target.lateMessage.isEmpty() ? HealthProblem::None : HealthProblem::LateMessage, target.lateMessage,
               found.roundTripMs);
    };
    const QUrl balancer = m_balancerOf ? m_balancerOf(target.profile) : QUrl();
    if (balancer.isEmpty() || balancer == ready.node)
        return conclude(ready);
    connect(new NodeFinder(target.http, {balancer}, m_round.get()), &NodeFinder::ended, this, conclude);
}

void ClusterMonitor::fetchDeliveryStatus(Target &target)
{
    ClusterClient *client = m_clientOf(target.profile.id);
    if (!client)
        target.lateMessage.clear();
    if (!client || client->state().phase != ConnectionState::Phase::Online) {
        target.seesMessages = false;
        return;
    }
    const ApiCall call{.path = u"/api/alerting/delivery-status?brief=true"_s, .deadline = 5s};
    client->fetch<DeliveryStatus>(call, &target, [&target](const Result<DeliveryStatus> &status) {
        target.seesMessages = status.has_value();
        if (status)
            target.lateMessage = undeliveredMessage(*status);
    });
}

void ClusterMonitor::report(const Target &target, HealthProblem problem, const QString &detail, std::optional<int> roundTripMs)
{
    m_probes.push_back({target.profile.id, target.profile.name, problem, detail, target.seesMessages, roundTripMs});
    if (m_probes.size() < m_targets.size())
        return;
    const bool areAllHealthy = std::ranges::all_of(m_probes, [](const ProbeResult &each) { return each.problem == HealthProblem::None; });
    m_next.start(areAllHealthy ? 10s : 5s);
    Q_EMIT polled(m_probes);
}

} // namespace mdash::console

#include "moc_clustermonitor.cpp"
