#pragma once

#include "features/dashboards/contentrights/contentrightsfeature.h"
#include "features/operations/licence/licencefeature.h"
#include "features/reports/reportschedulerservice.h"
#include "features/reports/reportsender.h"
#include "features/reports/reportsroutes.h"
#include "features/views/rendering/renderingfeature.h"

#include <future>

namespace mdash {

class ReportsWorker;

/// Polls for due reports on a worker every few seconds, and sends them on a temporary thread. A node without a valid licence does neither
/// and changes nothing, so it cannot make licensed nodes miss a run.
class ReportsNode final : public NodePartWithWorker<ReportsWorker>
{
public:
    using Dependencies = Uses<LicenceNode>;

    ReportsNode(NodeBase &node, Dependencies deps) : m_node(node), m_licence(deps.get<LicenceNode>().cache()) {}
    ~ReportsNode() override { stop(); }
    void attach(PostTo<Worker> post) override { m_post = std::move(post); }
    void tick() override;
    [[nodiscard]] bool runsOnCopy() const override { return false; }
    void stop() override;

private:
    void poll(Worker &worker); // on the worker's thread
    void send(const std::vector<PendingNotification> &runs); // on the sending thread
    [[nodiscard]] QFuture<Result<ComposedReport>> compose(const ClaimedNotification &run,
                                                          std::shared_ptr<const std::atomic<bool>> isUnwanted);

    NodeBase &m_node;
    const LicenceCache &m_licence;
    PostTo<Worker> m_post;
    int m_ticks = 0; // main thread only
    std::atomic<int> m_goodPolls{0}; // consecutive
    std::atomic<bool> m_isPolling{false}, m_isStopping{false};
    std::mutex m_mutex; // guards m_sending
    std::future<void> m_sending;
};

class ReportsWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<LicenceWorker, ContentRightsWorker, PanelsWorker, RenderingWorker>;
    ReportsWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override { m_routes.declare(router); }
    void declareReferences(References &references) override;

    /// Queues due runs and returns those that this node may claim. With @p mayTakeOver, includes the overdue runs of other nodes.
    [[nodiscard]] Result<std::vector<PendingNotification>> findRuns(bool mayTakeOver);
    /// Calls @p done once, on any thread, with the e-mail for @p run. The dashboard is rendered with its owner's current permissions.
    void compose(const ClaimedNotification &run, std::shared_ptr<const std::atomic<bool>> isUnwanted,
                 const std::function<void(Result<ComposedReport>)> &done);

private:
    void render(const StoredReport &report, const Principal &viewer, const ClaimedNotification &run, Work::Unwanted isUnwanted,
                const std::function<void(Result<ComposedReport>)> &done);

    const NodeBase &m_node;
    Database &m_database;
    LicenceService &m_licences;
    RenderingWorker &m_rendering;
    ReportsService m_service;
    ReportSchedulerService m_scheduler;
    ReportsRoutes m_routes;
};

} // namespace mdash
