#include "features/outage/peers/statusboard.h"

#include "api/codec/describedjson.h"
#include "features/outage/peers/hostfindings.h"
#include "platform/cluster/outagetimers.h"
#include "platform/http/uri.h"
#include "platform/work/knowncrashes.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void StatusBoard::publish(const PeerStatus &status, std::optional<OutageReport> report, std::shared_ptr<OutageJournal> journal)
{
    const std::lock_guard lock(m_mutex);
    m_status = status;
    m_publishedAt = m_boot.now();
    m_report = std::move(report);
    m_journal = std::move(journal);
}

void StatusBoard::setJournal(std::shared_ptr<OutageJournal> journal)
{
    const std::lock_guard lock(m_mutex);
    m_journal = std::move(journal);
}

std::optional<OutageReport> StatusBoard::report() const
{
    const std::lock_guard lock(m_mutex);
    return m_report;
}

std::shared_ptr<OutageJournal> StatusBoard::journal() const
{
    const std::lock_guard lock(m_mutex);
    return m_journal;
}

void StatusBoard::setSuccession(std::shared_ptr<const Succession> succession)
{
    const std::lock_guard lock(m_mutex);
    m_succession = std::move(succession);
}

void StatusBoard::setPeers(const std::vector<ListedNode> &listed, const std::vector<PeerStatus> &polled)
{
    const std::lock_guard lock(m_mutex);
    m_peers.clear();
    m_polledAt = m_boot.now();
    for (const ListedNode &node : listed) {
        if (node.isRunning)
            m_peers[node.id] = {node.id, node.name};
    }
    for (const PeerStatus &peer : polled) {
        if (!peer.isOverdue)
            m_peers[peer.id] = {.id = peer.id, .name = peer.name, .hosts = peer.hosts, .outage = peer.outage};
    }
}

std::vector<NodeOutageReadiness> StatusBoard::findings(NodeOutageReadiness self) const
{
    const std::lock_guard lock(m_mutex);
    self.hosts = m_succession ? hostFindingsOf(*m_succession, m_status.clusterId) : std::nullopt;
    self.outage = m_report;
    std::vector nodes{self};
    const bool isRecent = m_boot.now() - m_polledAt < timers::peerMemory;
    for (const auto &[id, peer] : m_peers) {
        if (id != self.id)
            nodes.push_back(isRecent ? peer : NodeOutageReadiness{id, peer.name});
    }
    std::ranges::sort(nodes, {}, &NodeOutageReadiness::name);
    return nodes;
}

StatusBoard::Callers StatusBoard::takeCallers()
{
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_callers, {});
}

PeerStatus StatusBoard::statusFor(const std::optional<PeerStatus> &caller)
{
    const std::lock_guard lock(m_mutex);
    if (caller && caller->clusterId == m_status.clusterId && caller->id != m_status.id)
        m_callers.insert_or_assign(caller->id, *caller);
    PeerStatus status = m_status;
    status.crashes = crashesForPeers(KnownCrashes::ofProcess());
    status.hosts = m_succession ? hostFindingsOf(*m_succession, m_status.clusterId) : std::nullopt;
    status.outage = m_report;
    if (m_boot.now() - m_publishedAt > timers::stuckRound) {
        status.isCandidate = status.isSender = status.isFinishing = false;
        status.copiedAt = 0;
    }
    if (m_journal) {
        status.journalId = m_journal->id();
        status.journalEnd = m_journal->end();
    }
    if (status.hasLostDatabase)
        m_control.setNotifyMode(NotifyMode::Paused);
    if (status.hasLostDatabase || (status.isBlocked && (!caller || caller->isInOutageMode)))
        m_hasConfirmed = true;
    return status;
}

bool StatusBoard::extendReadiness(const RequestParser::Header &header, JsonWriter &json)
{
    auto outage = report();
    json.member("outageMode", outage.has_value());
    if (const std::string challenge = header.list(PeerCipher::challengeHeader); m_control.isEnabled && !challenge.empty()) {
        const auto caller =
            m_cipher.open(PeerCipher::Message::Caller, challenge, header.list(PeerCipher::callerHeader)).and_then(readResponse<PeerStatus>);
        const PeerStatus status = statusFor(caller ? std::optional(*caller) : std::nullopt);
        json.member("peer", m_cipher.seal(PeerCipher::Message::Status, challenge, jsonOf(status)));
    }
    if (!outage)
        return false;
    outage->sender.clear(); // usually a host name
    json.rawMember("outage", jsonOf(*outage));
    const auto target = splitTarget(header.target);
    return outage->reads && target && Request{.rawQuery = std::string(target->query)}.query("allow") == u"outage"_s;
}

void StatusBoard::serveJournal(const RequestParser::Header &header, DirectAnswer &response) const
{
    const std::string challenge = header.list(PeerCipher::challengeHeader);
    const auto position = m_cipher.open(PeerCipher::Message::JournalRequest, challenge, header.list(PeerCipher::requestHeader));
    const auto source = journal();
    const auto page =
        position && source ? source->after(QByteArray::fromStdString(*position).toLongLong()) : fail(ErrorCode::Unavailable, {});
    response.status = page ? 200 : position ? 503 : 401;
    response.contentType = "text/plain; charset=utf-8";
    if (page)
        response.owned = m_cipher.seal(PeerCipher::Message::Journal, challenge, jsonOf(*page));
}

} // namespace mdash
