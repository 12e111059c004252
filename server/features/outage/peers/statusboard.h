#pragma once

#include "api/outage.h"
#include "features/outage/journal/outagejournal.h"
#include "features/outage/peers/peercipher.h"
#include "features/outage/peers/peerstatus.h"
#include "platform/feature/nodebase.h"
#include "platform/http/directroutes.h"

namespace mdash {

class JsonWriter;

/// What this node tells peers, load balancers and clients about outage mode. It needs neither a worker nor the database. Thread-safe.
class StatusBoard
{
public:
    explicit StatusBoard(NodeBase &node) : m_node(node), m_cipher(node.secretKey) {}

    void publish(const PeerStatus &status, std::optional<OutageReport> report, std::shared_ptr<OutageJournal> journal);
    /// Whether a peer has heard since the last call that this node lacks the database. That peer may begin to send, so the response has
    /// paused this node's notifications.
    [[nodiscard]] bool takeConfirmation() { return m_hasConfirmed.exchange(false); }
    [[nodiscard]] std::optional<OutageReport> report() const;
    [[nodiscard]] std::shared_ptr<OutageJournal> journal() const;

    /// A ReadinessExtension.
    bool extendReadiness(const RequestParser::Header &header, JsonWriter &json);
    void serveJournal(const RequestParser::Header &header, DirectAnswer &response) const;

private:
    [[nodiscard]] PeerStatus statusForPeer();

    NodeBase &m_node;
    const PeerCipher m_cipher;
    std::atomic<bool> m_hasConfirmed{false};
    mutable std::mutex m_mutex; // guards the members below
    PeerStatus m_status;
    Millis m_publishedAt{0};
    std::optional<OutageReport> m_report;
    std::shared_ptr<OutageJournal> m_journal;
};

} // namespace mdash
