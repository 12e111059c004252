#pragma once

#include "api/described.h"
#include "base/usertext.h"

namespace mdash {

/// The field "network" of a node's heartbeat: what its probes found.
struct NetworkReport
{
    UserText publicUrlError{};
    QStringList behindPublicUrl{}; // ids of the nodes that have responded there lately
    qint64 certificateExpiresAt = 0; // epoch ms; 0 if unknown
    QStringList reachedPeers{}, unreachedPeers{}; // ids
    friend bool operator==(const NetworkReport &, const NetworkReport &) = default;
};
template<>
inline constexpr auto members<NetworkReport> =
    MemberList{sparse("publicUrlError", &NetworkReport::publicUrlError), sparse("behindPublicUrl", &NetworkReport::behindPublicUrl),
               sparse("certificateExpiresAt", &NetworkReport::certificateExpiresAt), sparse("reachedPeers", &NetworkReport::reachedPeers),
               sparse("unreachedPeers", &NetworkReport::unreachedPeers)};

} // namespace mdash
