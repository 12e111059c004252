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
    bool hasStranger = false; // something else than a node of this cluster also responds at the public URL
    bool hasWrongCertificate = false; // for another host, or not valid yet
    int databaseHosts = 0, reachedDatabaseHosts = 0; // the former is 0 until they have been tried
    friend bool operator==(const NetworkReport &, const NetworkReport &) = default;
};
template<>
inline constexpr auto members<NetworkReport> = MemberList{sparse("publicUrlError", &NetworkReport::publicUrlError),
                                                          sparse("behindPublicUrl", &NetworkReport::behindPublicUrl),
                                                          sparse("certificateExpiresAt", &NetworkReport::certificateExpiresAt),
                                                          sparse("reachedPeers", &NetworkReport::reachedPeers),
                                                          sparse("unreachedPeers", &NetworkReport::unreachedPeers),
                                                          sparse("stranger", &NetworkReport::hasStranger),
                                                          sparse("wrongCertificate", &NetworkReport::hasWrongCertificate),
                                                          sparse("databaseHosts", &NetworkReport::databaseHosts),
                                                          sparse("reachedDatabaseHosts", &NetworkReport::reachedDatabaseHosts)};

} // namespace mdash
