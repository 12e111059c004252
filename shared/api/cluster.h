#pragma once

#include "api/described.h"

#include <QString>
#include <QStringList>

#include <optional>
#include <vector>

// GET /api/cluster and what stands below it. Times are epoch ms of the database's clock.

namespace mdash {

struct LoadReport
{
    std::optional<double> requestsPerSecond, p50Ms, p95Ms, queue, rssBytes, cpu, sessions, sockets; // cpu: 1 is one core
    friend bool operator==(const LoadReport &, const LoadReport &) = default;
};
template<>
inline constexpr auto members<LoadReport> = std::tuple{member("requestsPerSecond", &LoadReport::requestsPerSecond),
                                                       member("p50Ms", &LoadReport::p50Ms),
                                                       member("p95Ms", &LoadReport::p95Ms),
                                                       member("queue", &LoadReport::queue),
                                                       member("rssBytes", &LoadReport::rssBytes),
                                                       member("cpu", &LoadReport::cpu),
                                                       member("sessions", &LoadReport::sessions),
                                                       member("sockets", &LoadReport::sockets)};

struct MemberReport
{
    QString id, name;
    qint64 incarnation = 0;
    QString address; // host and port, for people
    QString version;
    int release = 0; // of the schema
    QString state; // starting, ready, draining or gone
    qint64 startedAt = 0, heartbeatAt = 0, clockOffsetMs = 0, lastEvent = 0, schema = 0;
    LoadReport load;
    std::optional<QString> waitsFor;
    qint64 shards = 0;
    bool self = false; // it gave this answer
    QString url; // where programs reach it, ending in '/'; nodes of older releases do not say
    friend bool operator==(const MemberReport &, const MemberReport &) = default;
};
template<>
inline constexpr auto members<MemberReport> = std::tuple{member("id", &MemberReport::id),
                                                         member("name", &MemberReport::name),
                                                         member("incarnation", &MemberReport::incarnation),
                                                         member("address", &MemberReport::address),
                                                         member("version", &MemberReport::version),
                                                         member("release", &MemberReport::release),
                                                         member("state", &MemberReport::state),
                                                         member("startedAt", &MemberReport::startedAt),
                                                         member("heartbeatAt", &MemberReport::heartbeatAt),
                                                         member("clockOffsetMs", &MemberReport::clockOffsetMs),
                                                         member("lastEvent", &MemberReport::lastEvent),
                                                         member("schema", &MemberReport::schema),
                                                         member("load", &MemberReport::load),
                                                         member("waitsFor", &MemberReport::waitsFor),
                                                         member("shards", &MemberReport::shards),
                                                         member("self", &MemberReport::self),
                                                         sparse("url", &MemberReport::url)};

struct FindingReport
{
    QString id, level;
    QString kind;
    std::optional<QString> key; // of the setting
    QStringList nodes;
    qint64 since = 0;
    QString messageId, text, advice;
    friend bool operator==(const FindingReport &, const FindingReport &) = default;
};
template<>
inline constexpr auto members<FindingReport> = std::tuple{member("id", &FindingReport::id),
                                                          member("level", &FindingReport::level, "red|yellow"),
                                                          member("kind", &FindingReport::kind),
                                                          member("key", &FindingReport::key),
                                                          member("nodes", &FindingReport::nodes),
                                                          member("since", &FindingReport::since),
                                                          member("messageId", &FindingReport::messageId),
                                                          member("text", &FindingReport::text),
                                                          member("advice", &FindingReport::advice)};

struct LeaseReport
{
    QString name, node;
    qint64 epoch = 0, takenAt = 0, leaseUntil = 0;
    friend bool operator==(const LeaseReport &, const LeaseReport &) = default;
};
template<>
inline constexpr auto members<LeaseReport> =
    std::tuple{member("name", &LeaseReport::name), member("node", &LeaseReport::node), member("epoch", &LeaseReport::epoch),
               member("takenAt", &LeaseReport::takenAt), member("leaseUntil", &LeaseReport::leaseUntil)};

struct HealthSentence
{
    QString messageId, text; // in English
    RawJson args; // what stands at %1, %2 and %3 of it: a list of numbers and texts
    friend bool operator==(const HealthSentence &, const HealthSentence &) = default;
};
template<>
inline constexpr auto members<HealthSentence> = std::tuple{member("messageId", &HealthSentence::messageId),
                                                           member("text", &HealthSentence::text), member("args", &HealthSentence::args)};

struct DatabaseReport
{
    QString kind, version, role;
    double latencyMs = 0;
    qint64 since = 0;
    friend bool operator==(const DatabaseReport &, const DatabaseReport &) = default;
};
template<>
inline constexpr auto members<DatabaseReport> =
    std::tuple{member("kind", &DatabaseReport::kind), member("version", &DatabaseReport::version), member("role", &DatabaseReport::role),
               member("latencyMs", &DatabaseReport::latencyMs), member("since", &DatabaseReport::since)};

/// Something that is done once in the cluster every so often.
struct JobReport
{
    QString name;
    qint64 dueAt = 0;
    QString owner; // runs it, or ran it last
    qint64 startedAt = 0, finishedAt = 0;
    QString result, message;
    friend bool operator==(const JobReport &, const JobReport &) = default;
};
template<>
inline constexpr auto members<JobReport> = std::tuple{
    member("name", &JobReport::name),           member("dueAt", &JobReport::dueAt),           member("owner", &JobReport::owner),
    member("startedAt", &JobReport::startedAt), member("finishedAt", &JobReport::finishedAt), member("result", &JobReport::result),
    member("message", &JobReport::message)};

struct ClusterReport
{
    QString clusterId;
    qint64 now = 0;
    QString health;
    HealthSentence sentence;
    DatabaseReport database;
    std::vector<MemberReport> nodes;
    std::vector<FindingReport> findings;
    std::vector<LeaseReport> leases;
    std::vector<JobReport> jobs;
    friend bool operator==(const ClusterReport &, const ClusterReport &) = default;
};
template<>
inline constexpr auto members<ClusterReport> = std::tuple{member("clusterId", &ClusterReport::clusterId),
                                                          member("now", &ClusterReport::now),
                                                          member("health", &ClusterReport::health, "ok|degraded|down"),
                                                          member("sentence", &ClusterReport::sentence),
                                                          member("database", &ClusterReport::database),
                                                          member("nodes", &ClusterReport::nodes),
                                                          member("findings", &ClusterReport::findings),
                                                          member("leases", &ClusterReport::leases),
                                                          member("jobs", &ClusterReport::jobs)};

struct EventReport
{
    qint64 id = 0, time = 0;
    QString kind, node;
    QString subject; // whom or what it is about, if not the node
    QString messageId, text; // in English
    QStringList args; // what stands at %1, %2 and %3 of it
    friend bool operator==(const EventReport &, const EventReport &) = default;
};
template<>
inline constexpr auto members<EventReport> =
    std::tuple{member("id", &EventReport::id),     member("time", &EventReport::time),       member("kind", &EventReport::kind),
               member("node", &EventReport::node), member("subject", &EventReport::subject), member("messageId", &EventReport::messageId),
               member("text", &EventReport::text), member("args", &EventReport::args)};

/// GET /api/cluster/events.
struct EventList
{
    std::vector<EventReport> events;
};
template<>
inline constexpr auto members<EventList> = std::tuple{member("events", &EventList::events)};

/// GET /api/cluster/metrics: a frame for each series (api/framejson.h), its number field labelled with `__name__` and `node`.
struct MetricReport
{
    std::vector<RawJson> frames;
};
template<>
inline constexpr auto members<MetricReport> = std::tuple{member("frames", &MetricReport::frames)};

} // namespace mdash
