#pragma once

#include "features/maintenance/restart/restartsteps.h"
#include "features/maintenance/tasks/tasksstore.h"

#include <future>

namespace mdash {

struct NodeBase;
class SurvivalMonitor;

/// This node's part in a rolling restart. Used by one thread at a time.
class RollingRestart
{
public:
    RollingRestart(const NodeBase &node, const RestartHost &host, const SurvivalMonitor &monitor)
        : m_node(node), m_host(host), m_monitor(monitor)
    {}

    /// Any thread. Blocks.
    [[nodiscard]] NodeRestartPlan plan() const;
    /// Call every second while @p task is running.
    Result<void> follow(TasksStore &store, ClusterTask task, const ClusterState &cluster);
    /// Ends this node's drain. Call when no restart is running, or when that is unknown.
    void release() { setDraining(false); }

private:
    Result<RestartStep> nextOwnStep(const ClusterTask &task, RestartStep step, const ClusterState &cluster);
    /// Null while the check is running.
    const NodeRestartPlan *pollPlan(qint64 taskId);
    /// Nothing is reached while the first requests of a phase are running.
    PublicReach pollReach(const ClusterTask &task, const QString &url);
    [[nodiscard]] PublicReach reachOf(const QString &url, const QStringList &nodeIds) const;
    void setDraining(bool isWanted);

    const NodeBase &m_node;
    const RestartHost &m_host;
    const SurvivalMonitor &m_monitor;
    std::shared_future<NodeRestartPlan> m_check;
    qint64 m_checkedTask = 0;
    std::future<QStringList> m_survey;
    std::pair<qint64, qint64> m_surveyedPhase; // the task's id and revision
    QStringList m_reached; // in that phase
    bool m_isDraining = false, m_isDrainIgnored = false;
};

/// For a process that a restart has begun, and that cannot serve. Ends the job with @p reason, if it waits for the node @p nodeId.
Result<void> reportFailedRestart(Database &database, const QString &nodeId, const QString &reason);

} // namespace mdash
