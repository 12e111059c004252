#pragma once

#include "features/alerting/delivery/alertingmonitor.h"
#include "platform/feature/workerbase.h"

namespace mdash {

struct AlertingMonitorWorker final : WorkerPart
{
    explicit AlertingMonitorWorker(WorkerBase &worker) : database(worker.database) {}
    Database &database;
};

/// Runs AlertingMonitor every 5 seconds. It uses a worker, because the threads that evaluate and flush may be the ones that are blocked.
class AlertingMonitorNode final : public NodePartWithWorker<AlertingMonitorWorker>
{
public:
    explicit AlertingMonitorNode(NodeBase &node);

    void attach(PostTo<Worker> post) override { m_post = std::move(post); }
    Result<void> start() override;
    void stop() override { m_isStarted = false; }
    void tick() override;
    [[nodiscard]] bool runsOnCopy() const override { return false; }

private:
    const HealthService &m_health;
    AlertingMonitor m_monitor;
    PostTo<Worker> m_post;
    bool m_isStarted = false;
    int m_ticksLeft = 0;
    std::atomic<bool> m_isChecking{false};
};

} // namespace mdash
