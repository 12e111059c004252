#pragma once

#include "features/maintenance/tasks/restartplan.h"
#include "features/maintenance/tasks/tasksstore.h"

#include <future>

namespace mdash {

struct NodeBase;

/// What a rolling restart needs from the process. Any thread.
struct RestartHost
{
    /// Checks the configuration on disk with the program on disk. Blocks.
    std::function<Result<void>()> checkConfiguration;
    std::function<void(bool)> setDraining;
    /// Further calls have no effect.
    std::function<void()> restart;
};

/// This node's part in a rolling restart. Used by one thread at a time.
class RollingRestart
{
public:
    RollingRestart(const NodeBase &node, const RestartHost &host) : m_node(node), m_host(host) {}

    /// Call every second while @p task is running.
    Result<void> follow(TasksStore &store, ClusterTask task, const ClusterState &cluster);
    /// Ends this node's drain. Call when no restart is running, or when that is unknown.
    void release() { setDraining(false); }

private:
    Result<RestartStep> nextOwnStep(const ClusterTask &task, const RestartStep &step, const ClusterState &cluster);
    /// False while the check is running.
    Result<bool> checkConfiguration(qint64 taskId);
    void setDraining(bool isWanted);

    const NodeBase &m_node;
    const RestartHost &m_host;
    std::shared_future<Result<void>> m_check;
    qint64 m_checkedTask = 0;
    bool m_isDraining = false;
};

} // namespace mdash
