#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/delivery/deliverystatusroutes.h"
#include "features/alerting/delivery/notificationsender.h"
#include "features/alerting/delivery/notifier.h"
#include "features/alerting/images/alertimagesfeature.h"
#include "platform/cluster/jobs.h"
#include "platform/feature/workerbase.h"

namespace mdash {

/// Flushes alert groups and sends their notifications. Runs a dedicated thread that polls once a second while the node is ready.
class AlertDeliveryNode final : public NodePart
{
public:
    using Dependencies = Uses<SecretsNode, ContentNode, AlertImagesNode>;
    AlertDeliveryNode(NodeBase &node, Dependencies deps);
    ~AlertDeliveryNode() override;
    Result<void> start() override;
    void stop() override;
    void forget() override { m_areConfigsStale = true; }
    /// Polls without delay. Callable from any thread.
    void wake();
    /// For outage mode. Call before start().
    void journalTo(const QString &folder, AttemptListener listener);

private:
    struct Context;
    void run();
    [[nodiscard]] std::unique_ptr<Context> connect();
    [[nodiscard]] bool poll(std::unique_ptr<Context> &context);
    void countUndelivered(Context *context);

    NodeBase &m_node;
    KeyRing &m_keys;
    ContentCatalogue &m_catalogue;
    AlertImagesNode &m_images;
    DeliveryMetrics m_metrics;
    QString m_journalFolder;
    AttemptListener m_onAttempts;
    std::unique_ptr<NotificationSender> m_sender; // from start() to stop()
    WorkMonitor::Reporter m_connecting{m_node.outage.work, WorkMonitor::Work::Flushes}; // until there is a Notifier
    Millis m_nextCountAt{0}; // by the boot clock
    bool m_wasUnavailable = false; // the database was unavailable at the last poll
    std::atomic<bool> m_areConfigsStale{false};
    std::mutex m_mutex;
    std::condition_variable m_changed;
    bool m_isStopping = false, m_isWoken = false; // guarded by m_mutex
    std::thread m_thread;
};

struct AlertDeliveryWorker final : WorkerPart, HasJobs
{
    explicit AlertDeliveryWorker(WorkerBase &worker);
    void declare(Router &router) override;
    [[nodiscard]] static std::vector<PeriodicJob> jobs(NodeBase &node);

    DeliveryStatusRoutes status;
};

} // namespace mdash
