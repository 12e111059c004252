#include "features/maintenance/tasks/rollingrestart.h"

#include "base/try.h"
#include "platform/feature/nodebase.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

void RollingRestart::setDraining(bool isWanted)
{
    if (std::exchange(m_isDraining, isWanted) != isWanted)
        m_host.setDraining(isWanted);
}

Result<bool> RollingRestart::checkConfiguration(qint64 taskId)
{
    if (m_check.valid() && m_check.wait_for(0s) != std::future_status::ready)
        return false;
    if (std::exchange(m_checkedTask, taskId) != taskId) {
        m_check = std::async(std::launch::async, m_host.checkConfiguration);
        return false;
    }
    if (const Result<void> &checked = m_check.get(); !checked)
        return fail(ErrorCode::InvalidInput, userText("restart.checkFailed", u"%1 is not restarted, because it would not start again: %2"_s,
                                                      m_node.name(), checked.error().detail));
    return true;
}

Result<RestartStep> RollingRestart::nextOwnStep(const ClusterTask &task, const RestartStep &step, const ClusterState &cluster)
{
    const bool isChecked = TRY(step.phase == RestartPhase::Checking ? checkConfiguration(task.id) : Result<bool>(false));
    return advanceRestart(step, task.updatedAt, cluster, {m_node.drainDelay, isChecked, m_isDraining});
}

Result<void> RollingRestart::follow(TasksStore &store, ClusterTask task, const ClusterState &cluster)
{
    using enum RestartPhase;
    std::vector<RestartStep> &steps = task.detail.steps;
    const auto step = std::ranges::find_if(steps, [](const RestartStep &each) { return each.phase != Done; });
    if (step == steps.end())
        return {}; // a later release wrote steps that this one cannot read
    const bool isOwn = step->nodeId == m_node.nodeId;
    const auto next =
        isOwn ? nextOwnStep(task, *step, cluster) : superviseRestart(*step, task.updatedAt, cluster).map([&] { return *step; });
    if (!next) {
        release();
        return store.end(task, ClusterTask::failed, next.error().detail).map([](bool) {});
    }
    if (next->phase != step->phase) {
        *step = *next;
        const bool isStored = TRY(steps.back().phase == Done ? store.end(task, ClusterTask::done) : store.update(task));
        if (!isStored)
            return {};
    }
    if (isOwn && step->phase == Restarting && m_checkedTask == task.id) // the new process has checked nothing
        m_host.restart();
    else
        setDraining(isOwn && (step->phase == Draining || step->phase == Drained));
    return {};
}

} // namespace mdash
