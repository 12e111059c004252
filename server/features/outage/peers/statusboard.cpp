#include "features/outage/peers/statusboard.h"

#include "api/describedjson.h"
#include "platform/http/uri.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void StatusBoard::publish(const PeerStatus &status, std::optional<OutageReport> report, std::shared_ptr<OutageJournal> journal)
{
    const std::lock_guard lock(m_mutex);
    m_status = status;
    m_publishedAt = m_node.boot.now();
    m_report = std::move(report);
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

PeerStatus StatusBoard::statusForPeer()
{
    constexpr Millis stuckAfter{20'000}; // as on a disk that hangs; the peers must not wait for this node then
    const std::lock_guard lock(m_mutex);
    PeerStatus status = m_status;
    if (m_node.boot.now() - m_publishedAt > stuckAfter) {
        status.isCandidate = status.isSender = status.isFinishing = false;
        status.copiedAt = 0;
    }
    if (m_journal) {
        status.journalId = m_journal->id();
        status.journalEnd = m_journal->end();
    }
    if (status.hasLostDatabase) {
        m_node.outage.setNotifyMode(NotifyMode::Paused);
        m_hasConfirmed = true;
    }
    return status;
}

bool StatusBoard::extendReadiness(const RequestParser::Header &header, JsonWriter &json)
{
    auto outage = report();
    json.member("outageMode", outage.has_value());
    if (const std::string challenge = header.list(PeerCipher::challengeHeader); m_node.outage.isEnabled && !challenge.empty())
        json.member("peer", m_cipher.seal(PeerCipher::Message::Status, challenge, jsonOf(statusForPeer())));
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
