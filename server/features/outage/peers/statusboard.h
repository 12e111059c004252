#pragma once

#include "features/outage/copy/clusterfacts.h"
#include "features/outage/journal/outagejournal.h"
#include "features/outage/peers/peercipher.h"
#include "features/outage/peers/peerstatus.h"
#include "platform/cluster/outagecontrol.h"
#include "platform/http/directroutes.h"

namespace mdash {

class JsonWriter;

/// What this node tells peers, load balancers and clients about outage mode. It needs neither a worker nor the database. Thread-safe.
class StatusBoard
{
public:
    StatusBoard(OutageControl &control, const BootClock &boot, const Secret &secretKey)
        : m_control(control), m_boot(boot), m_cipher(secretKey)
    {}

    void publish(const PeerStatus &status, std::optional<OutageReport> report, std::shared_ptr<OutageJournal> journal);
    void setJournal(std::shared_ptr<OutageJournal> journal);
    /// Whether a peer has heard since the last call that this node cannot notify through the database, and may begin to send. If the node
    /// lacks the database, that response has paused its notifications.
    [[nodiscard]] bool takeConfirmation() { return m_hasConfirmed.exchange(false); }
    /// The peers that have polled this node since the last call, by id. An eavesdropper could repeat a poll, so they are only hints.
    using Callers = std::map<QString, PeerStatus>;
    [[nodiscard]] Callers takeCallers();
    [[nodiscard]] std::optional<OutageReport> report() const;
    [[nodiscard]] std::shared_ptr<OutageJournal> journal() const;

    void setSuccession(std::shared_ptr<const Succession> succession);
    /// @p listed are the nodes of the local copy, and @p polled the result of a poll.
    void setPeers(const std::vector<ListedNode> &listed, const std::vector<PeerStatus> &polled);
    /// What this node, which is @p self, and its peers find. That of a peer is unknown unless it has just responded to a poll.
    [[nodiscard]] std::vector<NodeOutageReadiness> findings(NodeOutageReadiness self) const;

    [[nodiscard]] PeerStatus statusFor(const std::optional<PeerStatus> &caller);
    /// A ReadinessExtension.
    bool extendReadiness(const RequestParser::Header &header, JsonWriter &json);
    void serveJournal(const RequestParser::Header &header, DirectAnswer &response) const;

private:
    OutageControl &m_control;
    const BootClock &m_boot;
    const PeerCipher m_cipher;
    std::atomic<bool> m_hasConfirmed{false};
    mutable std::mutex m_mutex; // guards the members below
    Callers m_callers;
    PeerStatus m_status;
    Millis m_publishedAt{0};
    std::optional<OutageReport> m_report;
    std::shared_ptr<OutageJournal> m_journal;
    std::shared_ptr<const Succession> m_succession; // null on SQLite
    std::map<QString, NodeOutageReadiness> m_peers; // by id
    Millis m_polledAt{0};
};

} // namespace mdash
