#include "features/outage/peers/peers.h"

#include "base/try.h"
#include "platform/cluster/outagetimers.h"
#include "platform/work/knowncrashes.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

Peers::Peers(std::unique_ptr<PeerNetwork> network, QString ownId, const QString &loadBalancerUrl, const BootClock &clock)
    : m_ownId(std::move(ownId)), m_clock(clock), m_network(std::move(network))
{
    add(std::vector{PeerNetwork::loadBalancerAt(loadBalancerUrl)});
}

void Peers::add(const std::vector<ListedNode> &nodes)
{
    for (const ListedNode &node : nodes) {
        if (node.id != m_ownId && !node.url.isEmpty())
            m_targets.insert_or_assign(node.id, node);
    }
}

void Peers::add(const PeerStatus &node)
{
    add(std::vector<ListedNode>{{.id = node.id, .name = node.name, .url = node.url, .outage = OutageHeartbeat()}});
}

void Peers::remember(PeerStatus status, const QString &url)
{
    add(status);
    KnownCrashes &crashes = KnownCrashes::ofProcess();
    crashes.add(crashesOf(std::exchange(status.crashes, {}), crashes.now()));
    Responder &known = m_responders[status.id];
    if (known.status.journalId != status.journalId)
        known.position = 0;
    known.status = std::move(status);
    known.url = url;
    known.respondedAt = m_clock.now();
}

void Peers::poll(const PeerStatus &self)
{
    std::vector<ListedNode> targets; // the load balancer first, so that a direct response replaces its response
    for (const auto &[id, target] : m_targets)
        targets.push_back(target);
    for (auto &[id, known] : m_responders)
        known.status.isOverdue = true;
    const Millis startedAt = m_clock.now();
    auto results = m_network->statusOf(targets, self);
    // If this process was frozen, its timeouts say nothing about the peers.
    if (m_clock.now() - startedAt > timers::sendPermit)
        results = m_network->statusOf(targets, self);
    m_reachesLoadBalancer = !targets.empty() && targets.front().id.isEmpty() && results.front();
    for (std::size_t i = 0; i < targets.size(); ++i) {
        if (results[i])
            m_failing.erase(targets[i].url);
        else if (m_failing.insert(targets[i].url).second)
            qWarning().noquote() << "failed to poll a peer" << "url" << targets[i].url << "reason" << results[i].error().detail;
        if (results[i] && results[i]->id != m_ownId)
            remember(*std::move(results[i]), targets[i].url);
    }
    m_statuses.clear();
    for (const auto &[id, known] : m_responders) {
        if (m_clock.now() - known.respondedAt < timers::peerMemory)
            m_statuses.push_back(known.status);
    }
}

Result<void> Peers::fetchPage(Responder &peer, OutageJournal &journal)
{
    const JournalPage page = TRY(m_network->journalOf(peer.url, peer.position));
    if (page.journalId != peer.status.journalId)
        return fail(ErrorCode::Internal, u"another process responded"_s);
    TRY(journal.add(page.entries));
    peer.position = page.end;
    return {};
}

bool Peers::fetchJournals(OutageJournal &journal)
{
    constexpr int maxFailures = 3;
    bool isComplete = true;
    for (auto &[id, peer] : m_responders) {
        if (peer.status.isOverdue)
            continue;
        Result<void> fetched;
        for (const Millis deadline = m_clock.now() + 1s; fetched && peer.position < peer.status.journalEnd && m_clock.now() < deadline;)
            fetched = fetchPage(peer, journal);
        peer.failures = fetched ? 0 : peer.failures + 1;
        if (peer.failures == maxFailures)
            qWarning().noquote() << "failed to read the outage journal of" << peer.status.name << "reason" << fetched.error().detail;
        isComplete = isComplete && (peer.position >= peer.status.journalEnd || peer.failures >= maxFailures);
    }
    return isComplete;
}

} // namespace mdash
