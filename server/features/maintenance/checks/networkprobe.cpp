#include "features/maintenance/checks/networkprobe.h"

#include "api/codec/describedjson.h"
#include "features/maintenance/checks/certificatefacts.h"
#include "model/failurereason.h"
#include "platform/crypto/random.h"
#include "platform/storage/certificateexpiry.h"
#include "platform/storage/succession.h"
#include "platform/work/executor.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

constexpr Millis probeInterval = 2s, probeTimeout = 2s;
constexpr Millis surveyInterval = 15s, seenBehindBalancerFor = 50s; // a survey sends enough requests to meet each node
constexpr Millis peerProbeInterval = 30s, hostProbeInterval = 10s;
constexpr qsizetype surveyRequestsPerNode = 3, mostSurveyRequests = 24;

} // namespace

NetworkProbe::NetworkProbe(const Secret &secretKey, QString nodeId, QString publicUrl, DatabaseOptions database, PatroniUrls patroniUrls,
                           std::function<void()> onChanged)
    : m_cipher(secretKey), m_nodeId(std::move(nodeId)), m_publicUrl(std::move(publicUrl)), m_database(std::move(database)),
      m_patroniUrls(std::move(patroniUrls)), m_onChanged(std::move(onChanged)), m_thread(probeInterval, [this] { run(); })
{}

void NetworkProbe::setNodes(const ClusterState &cluster, const std::vector<CheckedNode> &nodes)
{
    const std::lock_guard lock(m_mutex);
    m_clusterId = cluster.clusterId;
    m_memberIds = {m_nodeId};
    for (const ClusterNode &node : cluster.nodes) {
        if (node.isLive() || !node.isMarkedGone)
            m_memberIds.append(node.id);
    }
    m_nodes = nodes;
    ++m_listVersion;
}

NetworkReport NetworkProbe::report() const
{
    const std::lock_guard lock(m_mutex);
    return m_report;
}

QStringList NetworkProbe::survey(const QString &url, bool isDrained)
{
    std::unique_lock lock(m_mutex);
    std::vector<CheckedNode> nodes = m_nodes;
    lock.unlock();
    nodes.push_back({.id = m_nodeId, .network = NetworkReport()}); // it may not have read its own heartbeat yet
    QStringList ids;
    for (const Responder &responder : identify(QStringList(mostSurveyRequests, url), nodes, true)) {
        if (responder.nodeId && (responder.isServing || (isDrained && isSelf(responder))) && !ids.contains(*responder.nodeId))
            ids.append(*responder.nodeId);
    }
    return ids;
}

void NetworkProbe::run()
{
    std::unique_lock lock(m_mutex);
    const std::vector<CheckedNode> nodes = m_nodes;
    m_usedListVersion = m_listVersion;
    const QString clusterId = m_clusterId;
    NetworkReport report = m_report;
    lock.unlock();
    if (!clusterId.isEmpty() && m_database.succession->isBehindPeer.exchange(false))
        probeHostsSoon();
    if (!clusterId.isEmpty() && (m_isHostProbeWanted.exchange(false) || m_nextHostProbe.hasExpired()))
        probeHosts(clusterId, report);
    if (!m_publicUrl.isEmpty() && !nodes.empty() && (!isAlone() || m_nextSurvey.hasExpired()))
        probePublicUrl(nodes, report);
    probePeers(nodes, report);
    lock.lock();
    const bool hasChanged = !*m_isStopping && std::exchange(m_report, report) != report;
    lock.unlock();
    if (hasChanged)
        m_onChanged();
}

/// A node that has just joined is not listed yet, so a stranger must be missing from a list that was read after it was first met.
/// That is the second list to arrive, because the first may have been read before.
bool NetworkProbe::hasLastingStranger(const std::vector<Responder> &responders)
{
    const std::lock_guard lock(m_mutex);
    const QMap<QString, qint64> before = std::exchange(m_strangers, {});
    for (const Responder &responder : responders) {
        if (!responder.nodeId && responder.isServing)
            m_strangers.insert(responder.claimedId, before.value(responder.claimedId, m_listVersion));
    }
    return std::ranges::any_of(std::as_const(m_strangers), [this](qint64 firstMet) { return m_usedListVersion >= firstMet + 2; });
}

/// One request can fail because the load balancer has not noticed a dead node yet, so a survey confirms a failure.
void NetworkProbe::probePublicUrl(const std::vector<CheckedNode> &nodes, NetworkReport &report)
{
    const bool isSurvey = m_isSurveyWanted.exchange(false) || m_failedRounds == 1 || m_nextSurvey.hasExpired();
    const qsizetype servers = isAlone() ? 3 : std::ssize(nodes);
    const qsizetype requests = isSurvey ? std::min(surveyRequestsPerNode * servers, mostSurveyRequests) : 1;
    const auto begin = std::chrono::steady_clock::now();
    const std::vector<Responder> responders = identify(QStringList(requests, m_publicUrl), nodes, true);
    if (std::ranges::any_of(responders, [this](const Responder &each) { return isSelf(each) && !each.isServing; }) &&
        std::ranges::any_of(responders, [this](const Responder &each) { return each.nodeId && !isSelf(each) && each.isServing; }))
        m_reachedUnreadyAt = begin;
    if (isSurvey) {
        m_surveyedAt = begin;
        m_nextSurvey.setRemainingTime(surveyInterval);
        report.certificateExpiresAt = 0;
        report.hasWrongCertificate = false;
        report.hasStranger = hasLastingStranger(responders);
    }
    ++m_failedRounds;
    for (const Responder &responder : responders) {
        if (responder.nodeId) {
            m_failedRounds = 0;
            m_seenUntil[*responder.nodeId].setRemainingTime(seenBehindBalancerFor);
        }
        if (const auto certificate = certificateFactsOf(responder.certificate, QUrl(m_publicUrl))) {
            report.hasWrongCertificate |= !certificate->namesHost || !certificate->hasBegun;
            const qint64 time = certificate->expiresAt;
            report.certificateExpiresAt = report.certificateExpiresAt == 0 ? time : std::min(time, report.certificateExpiresAt);
        }
    }
    m_seenUntil.removeIf([](QMap<QString, QDeadlineTimer>::iterator seen) { return seen->hasExpired(); });
    report.behindPublicUrl = m_seenUntil.keys();
    if (m_failedRounds == 0)
        report.publicUrlError = {};
    else if (m_failedRounds > 1 && isSurvey)
        report.publicUrlError = withFailureReason(responders.front().nodeId.error(), true).detail;
}

void NetworkProbe::probeHosts(const QString &clusterId, NetworkReport &report)
{
    report.hosts = probeDatabaseHosts(m_database, clusterId, report.hosts);
    if (!m_patroniUrls.members.isEmpty())
        report.patroni = probePatroni(m_egress, m_patroniUrls, m_database);
    report.verifiesDatabase = verifiesServerCertificate(m_database);
    const bool hasPrimary = std::ranges::count(report.hosts, DatabaseHost::Role::Primary, &DatabaseHost::role) > 0;
    report.databaseHosts = static_cast<int>(m_database.hosts.size());
    report.reachedDatabaseHosts =
        hasPrimary ? 1 + static_cast<int>(std::ranges::count_if(report.hosts, &DatabaseHost::isCurrentStandby)) : 0;
    const Millis usualInterval = report.hosts.size() > 1 || report.patroni ? hostProbeInterval : peerProbeInterval;
    m_nextHostProbe.setRemainingTime(hasPrimary ? usualInterval : peerProbeInterval / 5);
}

void NetworkProbe::probePeers(std::vector<CheckedNode> peers, NetworkReport &report)
{
    std::erase_if(peers, [this](const CheckedNode &node) { return node.id == m_nodeId || !node.outage || !node.network; });
    const QStringList probed = report.reachedPeers + report.unreachedPeers;
    if (!m_nextPeerProbe.hasExpired() && std::ranges::all_of(peers, [&](const CheckedNode &peer) { return probed.contains(peer.id); }))
        return;
    QStringList urls;
    for (const CheckedNode &peer : peers)
        urls.append(peer.url);
    const std::vector<Responder> responders = identify(urls, peers, false);
    report.reachedPeers = report.unreachedPeers = {};
    for (std::size_t i = 0; i < peers.size(); ++i)
        (responders[i].nodeId.value_or(QString()) == peers[i].id ? report.reachedPeers : report.unreachedPeers).append(peers[i].id);
    m_nextPeerProbe.setRemainingTime(report.unreachedPeers.isEmpty() ? peerProbeInterval : peerProbeInterval / 5);
}

/// Certificates are not verified, because nodes need not trust the users' CA. The sealed id proves who responded.
std::vector<NetworkProbe::Responder> NetworkProbe::identify(const QStringList &urls, const std::vector<CheckedNode> &nodes, bool isPublic)
{
    const std::string challenge = randomAlphanumeric(24);
    std::vector<QFuture<Result<EgressResponse>>> pending;
    for (const QString &url : urls) {
        pending.push_back(m_egress.send({.url = url.toStdString() + "readyz",
                                         .headers = {{std::string(challengeHeader), challenge}},
                                         .timeout = probeTimeout,
                                         .maxBody = 64 << 10,
                                         .tlsSkipVerify = true,
                                         .isUnwanted = m_isStopping,
                                         .logsFailure = false,
                                         .proxy = isPublic || url == m_publicUrl ? std::nullopt : std::optional(OutboundProxy()),
                                         .inspectsConnection = true}));
    }
    std::vector<Responder> responders;
    for (auto &future : pending) {
        future.waitForFinished();
        const auto response = takeResultOf(future);
        responders.push_back(response ? responderOf(*response, challenge, nodes) : Responder{tl::unexpected(response.error())});
    }
    return responders;
}

/// Another cluster may have the same secret key, but not the same nodes.
NetworkProbe::Responder NetworkProbe::responderOf(const EgressResponse &response, const std::string &challenge,
                                                  const std::vector<CheckedNode> &nodes) const
{
    const auto document = JsonDocument::parse(response.body);
    const JsonValue body = document ? document->root() : JsonValue();
    const QString id =
        QString::fromStdString(m_cipher.open(PeerCipher::Message::Identity, challenge, body[identityField].string()).value_or(""));
    const bool mayBeOlderNode = !body[identityField].exists() && body["database"].isString();
    const bool isOtherProduct = isAlone() && !body["database"].isString(); // such as a proxy's sign-in page
    Responder responder{id, response.certificate, response.status < 500 && response.status != 429 && !isOtherProduct, id};
    const std::lock_guard lock(m_mutex);
    if (!m_memberIds.contains(id) &&
        std::ranges::none_of(nodes, [&](const CheckedNode &node) { return node.id == id || (mayBeOlderNode && !node.network); }))
        responder.nodeId =
            fail(ErrorCode::BadGateway,
                 userText("outage.foreignResponse", u"The response (status %1) is not from a node of this cluster"_s, response.status));
    return responder;
}

} // namespace mdash
