#pragma once

#include "api/codec/described.h"

#include <QString>
#include <QStringList>

#include <optional>
#include <vector>

// Types of GET /api/cluster and its sub-paths. Times are epoch ms by the database clock.

namespace mdash {

struct LoadReport
{
    std::optional<double> requestsPerSecond, p50Ms, p95Ms, queue, rssBytes, cpu, sessions, sockets; // cpu: 1 is one core
    friend bool operator==(const LoadReport &, const LoadReport &) = default;
};
template<>
inline constexpr auto members<LoadReport> = MemberList{member("requestsPerSecond", &LoadReport::requestsPerSecond),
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
    QString address; // host and port, for display
    QString version;
    int release = 0; // schema release
    QString state; // starting, ready, draining or gone
    qint64 startedAt = 0, heartbeatAt = 0, clockOffsetMs = 0, lastEvent = 0, schema = 0;
    LoadReport load;
    std::optional<QString> waitsFor;
    qint64 shards = 0;
    bool self = false; // this is the responding node
    QString url; // base URL for clients, ending in '/'
    UserText ifLost{}; // the work that no other node would take over; empty if there is none
    bool awaitsLoadBalancer = false; // it drains, and has not yet seen whether the load balancer obeys that
    friend bool operator==(const MemberReport &, const MemberReport &) = default;
};
template<>
inline constexpr auto members<MemberReport> = MemberList{member("id", &MemberReport::id),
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
                                                         sparse("url", &MemberReport::url),
                                                         sparse("ifLost", &MemberReport::ifLost),
                                                         sparse("awaitsLoadBalancer", &MemberReport::awaitsLoadBalancer)};

struct ClusterWarningReport
{
    QString id, level;
    QString kind;
    std::optional<QString> key; // key of the setting concerned
    QStringList nodes;
    qint64 since = 0;
    QString messageId;
    UserText text, advice;
    friend bool operator==(const ClusterWarningReport &, const ClusterWarningReport &) = default;
};
template<>
inline constexpr auto members<ClusterWarningReport> = MemberList{member("id", &ClusterWarningReport::id),
                                                                 member("level", &ClusterWarningReport::level, "red|yellow"),
                                                                 member("kind", &ClusterWarningReport::kind),
                                                                 member("key", &ClusterWarningReport::key),
                                                                 member("nodes", &ClusterWarningReport::nodes),
                                                                 member("since", &ClusterWarningReport::since),
                                                                 member("messageId", &ClusterWarningReport::messageId),
                                                                 member("text", &ClusterWarningReport::text),
                                                                 member("advice", &ClusterWarningReport::advice)};

struct LeaseReport
{
    QString name, node;
    qint64 epoch = 0, takenAt = 0, leaseUntil = 0;
    friend bool operator==(const LeaseReport &, const LeaseReport &) = default;
};
template<>
inline constexpr auto members<LeaseReport> =
    MemberList{member("name", &LeaseReport::name), member("node", &LeaseReport::node), member("epoch", &LeaseReport::epoch),
               member("takenAt", &LeaseReport::takenAt), member("leaseUntil", &LeaseReport::leaseUntil)};

struct HealthMessage
{
    QString messageId;
    UserText text;
    RawJson args; // values for %1, %2 and %3: a list of numbers and strings
    friend bool operator==(const HealthMessage &, const HealthMessage &) = default;
};
template<>
inline constexpr auto members<HealthMessage> =
    MemberList{member("messageId", &HealthMessage::messageId), member("text", &HealthMessage::text), member("args", &HealthMessage::args)};

struct DatabaseReport
{
    QString kind, version, role;
    double latencyMs = 0;
    qint64 since = 0;
    friend bool operator==(const DatabaseReport &, const DatabaseReport &) = default;
};
template<>
inline constexpr auto members<DatabaseReport> =
    MemberList{member("kind", &DatabaseReport::kind), member("version", &DatabaseReport::version), member("role", &DatabaseReport::role),
               member("latencyMs", &DatabaseReport::latencyMs), member("since", &DatabaseReport::since)};

/// A periodic job that runs on one node of the cluster.
struct JobReport
{
    QString name;
    qint64 dueAt = 0;
    QString owner; // the node that is running it, or ran it last
    qint64 startedAt = 0, finishedAt = 0;
    QString result, message;
    friend bool operator==(const JobReport &, const JobReport &) = default;
};
template<>
inline constexpr auto members<JobReport> = MemberList{
    member("name", &JobReport::name),           member("dueAt", &JobReport::dueAt),           member("owner", &JobReport::owner),
    member("startedAt", &JobReport::startedAt), member("finishedAt", &JobReport::finishedAt), member("result", &JobReport::result),
    member("message", &JobReport::message)};

struct ClusterReport
{
    QString clusterId;
    qint64 now = 0;
    QString health;
    HealthMessage message;
    DatabaseReport database;
    std::vector<MemberReport> nodes;
    std::vector<ClusterWarningReport> warnings;
    std::vector<LeaseReport> leases;
    std::vector<JobReport> jobs;
    QString publicUrl{}; // root_url, if the nodes probe it as their load balancer
    friend bool operator==(const ClusterReport &, const ClusterReport &) = default;
};
template<>
inline constexpr auto members<ClusterReport> = MemberList{member("clusterId", &ClusterReport::clusterId),
                                                          member("now", &ClusterReport::now),
                                                          member("health", &ClusterReport::health, "ok|degraded|down"),
                                                          member("sentence", &ClusterReport::message),
                                                          member("database", &ClusterReport::database),
                                                          member("nodes", &ClusterReport::nodes),
                                                          member("findings", &ClusterReport::warnings),
                                                          member("leases", &ClusterReport::leases),
                                                          member("jobs", &ClusterReport::jobs),
                                                          sparse("publicUrl", &ClusterReport::publicUrl)};

struct EventReport
{
    qint64 id = 0, time = 0;
    QString kind, node;
    QString subject; // the subject of the event, if it is not the node
    QString messageId;
    UserText text;
    QStringList args; // values for %1, %2 and %3
    friend bool operator==(const EventReport &, const EventReport &) = default;
};
template<>
inline constexpr auto members<EventReport> =
    MemberList{member("id", &EventReport::id),     member("time", &EventReport::time),       member("kind", &EventReport::kind),
               member("node", &EventReport::node), member("subject", &EventReport::subject), member("messageId", &EventReport::messageId),
               member("text", &EventReport::text), member("args", &EventReport::args)};

/// GET /api/cluster/events.
struct EventList
{
    std::vector<EventReport> events;
};
template<>
inline constexpr auto members<EventList> = MemberList{member("events", &EventList::events)};

/// GET /api/cluster/metrics: one frame per series (api/framejson.h). Its number field has the labels `__name__` and `node`.
struct MetricReport
{
    std::vector<RawJson> frames;
};
template<>
inline constexpr auto members<MetricReport> = MemberList{member("frames", &MetricReport::frames)};

} // namespace mdash
