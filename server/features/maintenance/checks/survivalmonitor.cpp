#include "features/maintenance/checks/survivalmonitor.h"

#include "base/try.h"
#include "features/maintenance/checks/survivalreport.h"
#include "features/maintenance/checks/verdicts.h"
#include "platform/cluster/nodemembership.h"
#include "platform/cluster/outagehistory.h"
#include "platform/feature/nodebase.h"
#include "platform/storage/databasegate.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

SurvivalMonitor::SurvivalMonitor(NodeBase &node)
    : m_node(node), m_gauges(prometheus::BuildGauge()
                                 .Name("md_cluster_check")
                                 .Help("1 for the current state of each survival check: good, bad, unknown or handled.")
                                 .Register(*node.registry))
{
    m_checks.insert(notificationsCheck, {});
}

bool SurvivalMonitor::isAlone() const
{
    return m_node.database.kind == DatabaseKind::Sqlite;
}

void SurvivalMonitor::start(const QString &publicUrl, const std::function<void()> &sendHeartbeat)
{
    const PatroniUrls patroni{m_node.settings->list(u"database"_s, u"patroni_urls"_s),
                              m_node.settings->list(u"database"_s, u"etcd_urls"_s)};
    {
        const std::lock_guard lock(m_mutex);
        m_publicUrl = publicUrl;
        m_sendHeartbeat = sendHeartbeat;
        if (!isAlone() || !publicUrl.isEmpty())
            m_probe = std::make_unique<NetworkProbe>(m_node.secretKey, m_node.nodeId, publicUrl, m_node.database, patroni, sendHeartbeat);
    }
    publish();
}

void SurvivalMonitor::stop()
{
    const std::lock_guard surveys(m_surveys);
    std::unique_ptr<NetworkProbe> probe; // joined after the lock is released
    const std::lock_guard lock(m_mutex);
    probe.swap(m_probe);
}

void SurvivalMonitor::update(const SurvivalFacts &facts)
{
    const SurvivalReport report = survivalReportOf(facts);
    const std::lock_guard lock(m_mutex);
    m_checks[notificationsCheck] = {.state = CheckState::Good}; // on SQLite, the report omits it then
    for (const SurvivalGroup &group : report.groups) {
        for (const SurvivalCheck &check : group.checks)
            m_checks[check.id] = check;
    }
    m_currentUntil.setRemainingTime(30s);
    if (!m_probe)
        return;
    if (isAlone())
        return m_probe->setNodes({}, {{.id = m_node.nodeId, .network = NetworkReport()}});
    m_probe->setNodes(facts.cluster, facts.nodes);
    const std::optional<qint64> standbys = facts.replication.value_or(Replication()).standbys;
    const bool wasLost = std::exchange(m_hasLostDatabase, false);
    if (std::exchange(m_standbys, standbys) != standbys || wasLost)
        m_probe->probeHostsSoon();
    if (wasLost) // the load balancer has had no ready node
        m_probe->surveySoon();
    warnOfUnreachedPeers(facts);
}

Result<void> SurvivalMonitor::recordFailover(Database &database)
{
    const std::vector<DatabaseHost> hosts = network().hosts;
    const auto primary = std::ranges::find(hosts, DatabaseHost::Role::Primary, &DatabaseHost::role);
    if (primary == hosts.end() || primary->address == m_primary)
        return {};
    if (!m_primary.isEmpty())
        TRY(mdash::recordFailover(database, m_node.name(), m_primary, primary->address));
    m_primary = primary->address;
    return {};
}

/// A node that has just failed counts as running for a while, so a peer must stay unreached for longer than that.
void SurvivalMonitor::warnOfUnreachedPeers(const SurvivalFacts &facts)
{
    const QStringList ids = m_node.outage.isEnabled ? m_probe->report().unreachedPeers : QStringList();
    const QString unreached = nodeNamesWhere(facts, [&](const CheckedNode &peer) { return ids.contains(peer.id); });
    if (unreached.isEmpty())
        m_allReachedAt = m_node.boot.now();
    const CheckVerdict verdict = peersUnreached(m_node.name(), unreached);
    m_node.warnings.set({u"peers-unreachable"_s, FindingLevel::Yellow, {}, {}, verdict.evidence, verdict.advice},
                        m_node.boot.now() - m_allReachedAt > NodeMembership::goneAfter + 5s && !m_checks.value(u"outage-mode"_s).handled);
}

void SurvivalMonitor::warnOfIgnoredDrain()
{
    if (m_node.health.state() != NodeState::Draining)
        m_undrainedAt = std::chrono::steady_clock::now();
    const auto obeyedAt = m_undrainedAt + std::max<Millis>(m_node.drainDelay, 5s);
    const bool isSurveyed = !m_probe || isAlone() || m_publicUrl.isEmpty() || m_probe->surveyedAt() > obeyedAt;
    if (!isSurveyed && std::chrono::steady_clock::now() > obeyedAt)
        m_probe->surveySoon();
    const CheckVerdict verdict = drainIgnored(m_node.name());
    m_node.warnings.set({u"drain-ignored"_s, FindingLevel::Yellow, {}, {}, verdict.evidence, verdict.advice},
                        m_probe && m_probe->reachedUnreadyAt() > obeyedAt);
    m_awaitsSurvey = !isSurveyed;
}

NetworkReport SurvivalMonitor::network() const
{
    const std::lock_guard lock(m_mutex);
    return m_probe && !isAlone() ? m_probe->report() : NetworkReport();
}

QString SurvivalMonitor::publicUrl() const
{
    const std::lock_guard lock(m_mutex);
    return isAlone() ? QString() : m_publicUrl;
}

QStringList SurvivalMonitor::survey(const QString &url, bool isDrained) const
{
    const std::shared_lock surveys(m_surveys);
    std::unique_lock lock(m_mutex);
    NetworkProbe *const probe = m_probe.get();
    lock.unlock();
    return probe && !url.isEmpty() ? probe->survey(url, isDrained) : QStringList();
}

void SurvivalMonitor::publish()
{
    const NetworkReport seen = network();
    const std::lock_guard lock(m_mutex);
    for (auto check = m_checks.cbegin(); check != m_checks.cend(); ++check) {
        const std::string_view current =
            check->handled ? "handled" : nameOf(m_currentUntil.hasExpired() ? CheckState::Unknown : check->state);
        for (const char *state : {"good", "bad", "unknown", "handled"})
            m_gauges.Add({{"check", check.key().toStdString()}, {"state", state}}).Set(state == current ? 1 : 0);
    }
    const SurvivalCheck delivery = m_checks.value(notificationsCheck);
    const CheckVerdict url =
        seen.publicUrlError.isEmpty() ? strangerAtPublicUrl(m_publicUrl) : publicUrlFailure(m_publicUrl, seen.publicUrlError);
    const CheckVerdict writers = twoWritableServers(seen.hosts);
    const std::array raised{(!seen.publicUrlError.isEmpty() || seen.hasStranger) && !m_checks.value(publicUrlCheck).handled,
                            delivery.state == CheckState::Bad && !delivery.handled, writers.state == CheckState::Bad};
    const auto [isUrlFailing, isUndelivered, hasTwoWriters] = raised;
    m_node.warnings.set({u"database-two-primaries"_s, FindingLevel::Red, {}, {}, writers.evidence, writers.advice}, hasTwoWriters);
    m_node.warnings.set({u"public-url-unreachable"_s, FindingLevel::Red, {}, {}, url.evidence, url.advice}, isUrlFailing);
    m_node.warnings.set({u"notifications-undelivered"_s, FindingLevel::Yellow, {}, {}, delivery.evidence, delivery.advice}, isUndelivered);
    const CheckVerdict shared = installationSharesUrl(m_publicUrl);
    m_node.warnings.set({u"public-url-shared"_s, FindingLevel::Red, {}, {}, shared.evidence, shared.advice},
                        isAlone() && m_probe && m_probe->report().hasStranger);
    for (const auto &[id, kind] :
         {std::pair(databaseCertificateCheck, "database-certificate-expires"_L1), {connectionsCheck, "database-connections"_L1}}) {
        const SurvivalCheck check = m_checks.value(id);
        m_node.warnings.set({kind, FindingLevel::Yellow, {}, {}, check.evidence, check.advice},
                            check.state == CheckState::Bad && !check.handled);
    }
    m_hasLostDatabase |= !m_node.database.gate->isOpen();
    warnOfIgnoredDrain();
    if (std::exchange(m_raised, raised) != raised)
        m_sendHeartbeat();
}

} // namespace mdash
