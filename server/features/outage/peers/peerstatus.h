#pragma once

#include "api/outage.h"
#include "features/operations/crashes/crashexchange.h"

namespace mdash {

/// Whether a node in outage mode reaches a data source.
struct SourceReach
{
    qint64 orgId = 0;
    std::string uid;
    qint64 failingSince = 0; // 0: it responds
};
template<>
inline constexpr auto members<SourceReach> =
    MemberList{member("orgId", &SourceReach::orgId), member("uid", &SourceReach::uid), sparse("failingSince", &SourceReach::failingSince)};

/// What a node tells its peers. Times are epoch ms by the database's clock.
struct PeerStatus
{
    QString clusterId{}, id{}, name{}, url{};
    bool hasLostDatabase = false; // it confirms the outage
    bool hasDatabase = false; // neither is set while it starts
    bool notifiesNormally = false; // through the database, now or as soon as no peer is the sender
    bool isFinishing = false; // its journal lacks deliveries that it began with the database
    bool isInOutageMode = false;
    bool isCandidate = false; // it could be the sender now
    bool isSender = false; // it is, wants to be, or still has attempts in progress
    qint64 faults = 0; // data sources and receivers that it cannot reach
    qint64 databaseSeenAt = 0;
    qint64 copiedAt = 0; // 0 unless it is or may become a candidate
    QString journalId{};
    qint64 journalEnd = 0;
    bool isBlocked = false; // it has the database, but cannot use it for alerting
    bool lacksEvaluation = false; // by its settings, or because it drains
    qint64 alertedAt = 0; // when a node last could use the database for alerting
    std::optional<std::vector<SourceReach>> sources{}; // while it evaluates on its copy; those that some node has failed to reach
    qint64 databaseTime = 0; // 0 unless it has measured that clock
    QString shards{}; // those whose results it passes on, as a hexadecimal bit mask; empty if it does not share the evaluation
    std::vector<CrashRecord> crashes{}; // only in responses
    std::optional<std::vector<HostFinding>> hosts{}; // likewise
    std::optional<OutageReport> outage{}; // likewise
    bool isOverdue = false; // not sent: it did not respond to the last poll, so this is an earlier response
};
template<>
inline constexpr auto members<PeerStatus> = MemberList{sparse("clusterId", &PeerStatus::clusterId),
                                                       sparse("id", &PeerStatus::id),
                                                       sparse("name", &PeerStatus::name),
                                                       sparse("url", &PeerStatus::url),
                                                       sparse("hasLostDatabase", &PeerStatus::hasLostDatabase),
                                                       sparse("hasDatabase", &PeerStatus::hasDatabase),
                                                       sparse("notifiesNormally", &PeerStatus::notifiesNormally),
                                                       sparse("isFinishing", &PeerStatus::isFinishing),
                                                       sparse("isInOutageMode", &PeerStatus::isInOutageMode),
                                                       sparse("isCandidate", &PeerStatus::isCandidate),
                                                       sparse("isSender", &PeerStatus::isSender),
                                                       sparse("faults", &PeerStatus::faults),
                                                       sparse("databaseSeenAt", &PeerStatus::databaseSeenAt),
                                                       sparse("copiedAt", &PeerStatus::copiedAt),
                                                       sparse("journalId", &PeerStatus::journalId),
                                                       sparse("journalEnd", &PeerStatus::journalEnd),
                                                       sparse("isBlocked", &PeerStatus::isBlocked),
                                                       sparse("lacksEvaluation", &PeerStatus::lacksEvaluation),
                                                       sparse("alertedAt", &PeerStatus::alertedAt),
                                                       sparse("sources", &PeerStatus::sources),
                                                       sparse("databaseTime", &PeerStatus::databaseTime),
                                                       sparse("shards", &PeerStatus::shards),
                                                       sparse("crashes", &PeerStatus::crashes),
                                                       sparse("hosts", &PeerStatus::hosts),
                                                       sparse("outage", &PeerStatus::outage)};

} // namespace mdash
