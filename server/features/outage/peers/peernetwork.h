#pragma once

#include "features/outage/copy/clusterfacts.h"
#include "features/outage/journal/outagejournal.h"
#include "features/outage/peers/peerstatus.h"

namespace mdash {

/// The requests to other nodes. Each call blocks until its responses have arrived or timed out.
class PeerNetwork
{
public:
    virtual ~PeerNetwork() = default;

    /// The target for the load balancer at @p url.
    [[nodiscard]] static ListedNode loadBalancerAt(const QString &url) { return {.url = url, .outage = OutageHeartbeat()}; }
    /// Asks all @p targets at once, and tells them of @p caller if that has an id. Any node of the caller's cluster may respond for a
    /// target, or any node with the same secret key if the caller has no cluster.
    [[nodiscard]] virtual std::vector<Result<PeerStatus>> statusOf(const std::vector<ListedNode> &targets, PeerStatus caller) = 0;
    [[nodiscard]] virtual Result<JournalPage> journalOf(const QString &url, qint64 after) = 0;
};

} // namespace mdash
