#pragma once

#include "api/codec/described.h"
#include "base/usertext.h"

namespace mdash {

/// One of `[database] host`, as a node finds it.
struct DatabaseHost
{
    /// Unusable: it does not respond, does not hold this cluster, or must not be used.
    enum class Role { Unusable, Primary, Standby };

    QString address;
    Role role = Role::Unusable;
    qint64 lagSeconds = 0; // of a standby, by the heartbeats that it has, so with a resolution of a few seconds
    qint64 certificateExpiresAt = 0; // epoch ms; 0 if unknown
    bool isSecondPrimary = false; // writable, although it is another server than the primary
    bool isSuperseded = false;
    bool isUnidentified = false; // it reveals too little to tell whether it is superseded
    bool isAlias = false; // another name of the primary

    [[nodiscard]] bool isCurrentStandby() const { return role == Role::Standby && lagSeconds <= 30; }
    friend bool operator==(const DatabaseHost &, const DatabaseHost &) = default;
};
template<>
inline constexpr auto names<DatabaseHost::Role> =
    std::array{named(DatabaseHost::Role::Unusable, "unusable"), named(DatabaseHost::Role::Primary, "primary"),
               named(DatabaseHost::Role::Standby, "standby")};
template<>
inline constexpr auto members<DatabaseHost> = MemberList{member("address", &DatabaseHost::address),
                                                         member("role", &DatabaseHost::role),
                                                         sparse("lagSeconds", &DatabaseHost::lagSeconds),
                                                         sparse("certificateExpiresAt", &DatabaseHost::certificateExpiresAt),
                                                         sparse("secondPrimary", &DatabaseHost::isSecondPrimary),
                                                         sparse("superseded", &DatabaseHost::isSuperseded),
                                                         sparse("unidentified", &DatabaseHost::isUnidentified),
                                                         sparse("alias", &DatabaseHost::isAlias)};

/// What the members of `[database] patroni_urls` say.
struct PatroniReport
{
    QString primary{}; // its host; empty if it is not among those that respond
    QStringList successors{}; // the hosts of the standbys that Patroni would promote
    QStringList missingEtcd{}; // the hosts whose etcd does not work, if it would then lack a majority without the primary
    bool isPaused = false, lacksEtcd = false;
    bool lacksSpare = false; // after a promotion, no standby could confirm commits. There are then no successors
    bool replacesStandby = false; // commits would go on without the synchronous standby
    UserText failure{}; // of a member that could not be asked
    friend bool operator==(const PatroniReport &, const PatroniReport &) = default;
};
template<>
inline constexpr auto members<PatroniReport> =
    MemberList{sparse("primary", &PatroniReport::primary),         sparse("successors", &PatroniReport::successors),
               sparse("missingEtcd", &PatroniReport::missingEtcd), sparse("paused", &PatroniReport::isPaused),
               sparse("lacksEtcd", &PatroniReport::lacksEtcd),     sparse("replacesStandby", &PatroniReport::replacesStandby),
               sparse("lacksSpare", &PatroniReport::lacksSpare),   sparse("failure", &PatroniReport::failure)};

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
    std::vector<DatabaseHost> hosts{};
    bool verifiesDatabase = false; // its certificate
    std::optional<PatroniReport> patroni{}; // if the node is told of it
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
                                                          sparse("reachedDatabaseHosts", &NetworkReport::reachedDatabaseHosts),
                                                          sparse("hosts", &NetworkReport::hosts),
                                                          sparse("verifiesDatabase", &NetworkReport::verifiesDatabase),
                                                          sparse("patroni", &NetworkReport::patroni)};

} // namespace mdash
