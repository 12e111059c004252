#pragma once

#include "api/codec/described.h"
#include "base/usertext.h"

#include <vector>

namespace mdash {

// GET /api/cluster/tasks: the jobs that administrators started. Times are epoch ms by the database's clock.

/// Settling: the node is ready again, and waits until the load balancer leads to it.
enum class RestartPhase { Waiting, Checking, Draining, Drained, Restarting, Settling, Done };
template<>
inline constexpr auto names<RestartPhase> = std::array{
    named(RestartPhase::Waiting, "waiting"), named(RestartPhase::Checking, "checking"),     named(RestartPhase::Draining, "draining"),
    named(RestartPhase::Drained, "drained"), named(RestartPhase::Restarting, "restarting"), named(RestartPhase::Settling, "settling"),
    named(RestartPhase::Done, "done")};

struct RestartStep
{
    QString nodeId, name;
    RestartPhase phase = RestartPhase::Waiting;
    qint64 incarnation = 0; // of the process that is replaced
    QString version{}; // after the restart
    // From the node's plan.
    QString digest{}, publicUrl{};
    QStringList changedSettings{}, findings{};
    bool isOnlyNode = false; // and the downtime is confirmed
};
template<>
inline constexpr auto members<RestartStep> =
    MemberList{member("nodeId", &RestartStep::nodeId),       member("name", &RestartStep::name),
               member("phase", &RestartStep::phase),         sparse("incarnation", &RestartStep::incarnation),
               sparse("version", &RestartStep::version),     sparse("digest", &RestartStep::digest),
               sparse("publicUrl", &RestartStep::publicUrl), sparse("changedSettings", &RestartStep::changedSettings),
               sparse("findings", &RestartStep::findings),   sparse("onlyNode", &RestartStep::isOnlyNode)};

struct TaskDetail
{
    UserText message{}; // why it failed, or who cancelled it
    std::vector<RestartStep> steps{};
    qint64 bytes = 0; // of a backup that was downloaded
    QString sha256{}; // in hex, once it is complete
    std::optional<bool> isConfirmed{}; // by its client; absent until it is complete
    bool isOfFormerKey = false; // the secret key has changed since this backup

    [[nodiscard]] bool isUnconfirmedDownload() const { return !sha256.isEmpty() && isConfirmed != true; }
};
template<>
inline constexpr auto members<TaskDetail> =
    MemberList{sparse("message", &TaskDetail::message),       sparse("steps", &TaskDetail::steps),
               sparse("bytes", &TaskDetail::bytes),           sparse("sha256", &TaskDetail::sha256),
               member("confirmed", &TaskDetail::isConfirmed), sparse("formerKey", &TaskDetail::isOfFormerKey)};

/// POST /api/cluster/tasks/:id/confirm
struct BackupReceipt
{
    QString sha256; // of the saved file, in hex
};
template<>
inline constexpr auto members<BackupReceipt> = MemberList{member("sha256", &BackupReceipt::sha256)};

struct ClusterTask
{
    static constexpr QLatin1StringView restart{"restart"}, backup{"backup"}; // kinds
    static constexpr QLatin1StringView running{"running"}, done{"done"}, failed{"failed"}, cancelled{"cancelled"}; // states

    qint64 id = 0;
    QString kind, state, startedBy;
    qint64 startedAt = 0, updatedAt = 0, revision = 0;
    TaskDetail detail;
};
template<>
inline constexpr auto members<ClusterTask> = MemberList{member("id", &ClusterTask::id),
                                                        member("kind", &ClusterTask::kind),
                                                        member("state", &ClusterTask::state),
                                                        member("startedBy", &ClusterTask::startedBy),
                                                        member("startedAt", &ClusterTask::startedAt),
                                                        member("updatedAt", &ClusterTask::updatedAt),
                                                        member("revision", &ClusterTask::revision),
                                                        member("detail", &ClusterTask::detail)};

struct ClusterTaskList
{
    std::vector<ClusterTask> tasks; // newest first
    bool backupAllowed = false;
};
template<>
inline constexpr auto members<ClusterTaskList> =
    MemberList{member("tasks", &ClusterTaskList::tasks), member("backupAllowed", &ClusterTaskList::backupAllowed)};

} // namespace mdash
