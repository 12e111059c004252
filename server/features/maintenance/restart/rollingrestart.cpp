#include "features/maintenance/restart/rollingrestart.h"

#include "base/try.h"
#include "features/maintenance/checks/survivalmonitor.h"
#include "features/maintenance/checks/verdicts.h"
#include "platform/cluster/lossprediction.h"
#include "platform/feature/nodebase.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

void RollingRestart::setDraining(bool isWanted)
{
    if (std::exchange(m_isDraining, isWanted) != isWanted)
        m_host.setDraining(isWanted);
}

PublicReach RollingRestart::reachOf(const QString &url, const QStringList &nodeIds) const
{
    return {url, nodeIds.contains(m_node.nodeId), nodeIds.count(m_node.nodeId) < nodeIds.size()};
}

/// A load balancer may send no probe to a busy node, so earlier responses count too.
NodeRestartPlan RollingRestart::plan() const
{
    const QString url = m_monitor.publicUrl();
    const bool isDrained = m_node.health.state() == NodeState::Draining;
    return checkOwnRestart(m_host, reachOf(url, isDrained ? QStringList() : m_monitor.survey(url) + m_monitor.network().behindPublicUrl));
}

const NodeRestartPlan *RollingRestart::pollPlan(qint64 taskId)
{
    if (m_check.valid() && m_check.wait_for(0s) != std::future_status::ready)
        return nullptr;
    if (std::exchange(m_checkedTask, taskId) == taskId)
        return &m_check.get();
    m_check = std::async(std::launch::async, &RollingRestart::plan, this);
    return nullptr;
}

PublicReach RollingRestart::pollReach(const ClusterTask &task, const QString &url)
{
    const std::pair phase(task.id, task.revision);
    if (m_survey.valid() && m_survey.wait_for(0s) == std::future_status::ready)
        m_reached += m_survey.get();
    if (!m_survey.valid()) {
        if (std::exchange(m_surveyedPhase, phase) != phase)
            m_reached.clear();
        m_survey = std::async(std::launch::async, &SurvivalMonitor::survey, &m_monitor, url, m_isDraining);
    }
    return reachOf(url, m_surveyedPhase == phase ? m_reached : QStringList());
}

Result<RestartStep> RollingRestart::nextOwnStep(const ClusterTask &task, RestartStep step, const ClusterState &cluster)
{
    const NodeRestartPlan *checked = step.phase == RestartPhase::Checking ? pollPlan(task.id) : nullptr;
    if (checked) {
        step = TRY(recheckRestart(step, *checked));
        const auto node = std::ranges::find(cluster.nodes, step.nodeId, &ClusterNode::id);
        if (const UserText loss = node == cluster.nodes.end() || step.isOnlyNode ? UserText() : consequenceOfLosing(cluster, *node);
            !loss.isEmpty())
            step.findings.append(loss.english());
    }
    RestartingNode self{m_node.drainDelay, checked != nullptr, m_isDraining};
    if (!step.publicUrl.isEmpty() && (step.phase == RestartPhase::Drained || step.phase == RestartPhase::Settling)) {
        if (const QString url = m_monitor.publicUrl(); !url.isEmpty()) // the restart may have changed it
            step.publicUrl = url;
        self.reach = pollReach(task, step.publicUrl);
    }
    if (step.phase == RestartPhase::Drained) {
        m_isDrainIgnored = self.reach.reachesSelf && self.reach.reachesOther;
        if (const CheckVerdict verdict = drainIgnored(step.name); m_isDrainIgnored)
            step.findings += QStringList{verdict.evidence.english(), verdict.advice.english()};
    }
    return advanceRestart(step, task.updatedAt, cluster, self);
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
        m_host.restart(m_isDrainIgnored);
    else
        setDraining(isOwn && (step->phase == Draining || step->phase == Drained));
    return {};
}

Result<void> reportFailedRestart(Database &database, const QString &nodeId, const QString &reason)
{
    TasksStore store(database);
    auto task = TRY(store.running());
    for (const RestartStep &step : task ? task->detail.steps : std::vector<RestartStep>()) {
        if (step.nodeId == nodeId && step.phase == RestartPhase::Restarting)
            TRY(store.end(*task, ClusterTask::failed,
                          userText("restart.startFailed", u"%1 has not started again. Its log ends with: %2"_s, step.name, reason)));
    }
    return {};
}

} // namespace mdash
