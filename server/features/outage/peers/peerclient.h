#pragma once

#include "features/outage/copy/clusterfacts.h"
#include "features/outage/journal/outagejournal.h"
#include "features/outage/peers/peercipher.h"
#include "features/outage/peers/peerstatus.h"
#include "platform/net/egress.h"

namespace mdash {

/// The requests to other nodes. Each call blocks until its responses have arrived or timed out.
class PeerClient
{
public:
    PeerClient(const Secret &secretKey, QString clusterId) : m_cipher(secretKey), m_clusterId(std::move(clusterId)) {}

    /// The target for the load balancer at @p url.
    [[nodiscard]] static ListedNode balancerAt(const QString &url) { return {.url = url, .outage = OutageHeartbeat()}; }
    /// Requests /readyz of all @p targets at once. Any node of this cluster may respond for a target.
    [[nodiscard]] std::vector<Result<PeerStatus>> statusOf(const std::vector<ListedNode> &targets);
    [[nodiscard]] Result<JournalPage> journalOf(const QString &url, qint64 after);

private:
    [[nodiscard]] Result<PeerStatus> readStatus(const ListedNode &target, const std::string &challenge,
                                                const EgressResponse &response) const;

    const PeerCipher m_cipher;
    const QString m_clusterId;
    Egress m_egress{{}};
};

} // namespace mdash
