#pragma once

#include "features/outage/peers/peercipher.h"
#include "features/outage/peers/peernetwork.h"
#include "platform/net/egress.h"

namespace mdash {

/// Reaches the peers over HTTP, with sealed messages.
class PeerClient final : public PeerNetwork
{
public:
    explicit PeerClient(const Secret &secretKey) : m_cipher(secretKey) {}

    [[nodiscard]] std::vector<Result<PeerStatus>> statusOf(const std::vector<ListedNode> &targets, PeerStatus caller) override;
    [[nodiscard]] Result<JournalPage> journalOf(const QString &url, qint64 after) override;
    /// Asks the node at @p url to use up its sign-in code. Does not block. The response is a sealed CodeGrant.
    [[nodiscard]] QFuture<Result<EgressResponse>> claimCode(const QString &url, const std::string &challenge, const Secret &code);

private:
    [[nodiscard]] Result<PeerStatus> readStatus(const ListedNode &target, const QString &clusterId, const std::string &challenge,
                                                const EgressResponse &response) const;

    const PeerCipher m_cipher;
    Egress m_egress{{}};
};

} // namespace mdash
