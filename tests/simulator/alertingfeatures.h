#pragma once

#include "features/alerting/delivery/notifier.h"
#include "features/alerting/evaluation/alertscheduler.h"
#include "features/alerting/evaluation/peerevaluation.h"
#include "features/alerting/evaluation/statewriter.h"
#include "features/outage/journal/journalimport.h"
#include "features/outage/mode/outagehost.h"
#include "simulator/outlet.h"
#include "simulator/replicapair.h"

#include <deque>

namespace mdash::simulator {

/// The stores and services of one connection.
struct Services
{
    explicit Services(std::unique_ptr<Database> connection);

    SystemClock clock;
    KeyRing keys{Secret(QByteArray("the key of the simulated cluster")), clock};
    DataSourceSettingsCache sourceSettings;
    EvaluationSharedState shared{{}, keys, sourceSettings, {}, [](const std::function<void()> &job) { job(); }};
    EvaluationContext context;
    Database &database = *context.database;
    AlertRulesStore rules{database};
    RuleCatalogue catalogue;
    std::atomic<int> generation{0};
    ReceivedAlertsService received{database, context.configs, catalogue, generation};
};

/// The evaluation, the delivery and the workers of a node, on the shared database or on its working copy.
class AlertingFeatures
{
public:
    struct Host
    {
        int node;
        const bool &isFrozen;
        const Clock &clock;
        const BootClock &boot;
        OutageControl &control;
        PeerEvaluation &peers;
        QString owner, clusterId, folder;
        bool evaluates;
        std::function<DatabaseOptions(Purpose)> optionsFor;
        std::function<TimePoint()> databaseTime;
        AttemptListener onAttempts{};
    };
    AlertingFeatures(World &world, Host host);
    ~AlertingFeatures();

    [[nodiscard]] RunOnWorker workers();
    /// For a user's request. Use it from outside the fibers.
    [[nodiscard]] Services &requests() { return m_requests; }
    /// As after the database has returned.
    void forget();
    void warn(OwnFindings &warnings) const;
    [[nodiscard]] bool isSending() const { return !m_outlet->isIdle(); }
    /// As a node that is shut down does.
    void stop();

    bool isDraining = false;

private:
    struct Worker;
    [[nodiscard]] std::unique_ptr<Database> connect(Purpose purpose) const;
    [[nodiscard]] EvaluationSharedState &sharedState();
    void evaluate();
    void keep();
    void store();
    void notify();
    void reportProblem();
    void work(Worker &worker);

    World &m_world;
    const Host m_host;
    Services m_requests{connect(Purpose::Requests)}, m_flushing{connect(Purpose::Flushes)};
    prometheus::Registry m_registry;
    DataSourceSettingsCache m_sourceSettings;
    std::unique_ptr<ReplicaPair> m_replicas = std::make_unique<ReplicaPair>(m_world);
    EvaluationSharedState m_shared{m_host.owner, m_requests.keys, m_sourceSettings, {}, m_requests.shared.executor};
    EvaluationContext m_keeping{sharedState(), connect(Purpose::Shards)};
    RuleRegistry m_rules;
    AlertShards m_shards{m_host.owner, m_world.schedule.isSharded ? EvaluationMode::Shard : EvaluationMode::All, m_host.boot};
    DatabaseTime m_time{m_host.boot};
    EvaluationMetrics m_evaluationMetrics{m_registry};
    std::deque<std::function<void()>> m_evaluations;
    const ShardCoordinator::Caches m_caches{m_shared, m_rules, m_shards, m_time, m_evaluationMetrics};
    AlertScheduler m_scheduler{m_caches, m_shards.mode(), {}, m_host.boot, [this](auto job) { m_evaluations.push_back(std::move(job)); }};
    ShardCoordinator m_coordinator{m_caches, m_host.boot, [this](auto rule) { m_scheduler.schedulePersist(std::move(rule)); }};
    DeliveryMetrics m_deliveryMetrics{m_registry};
    std::unique_ptr<Outlet> m_outlet;
    std::unique_ptr<Notifier> m_notifier;
    NotificationConfigPtr m_config;
    std::deque<std::function<void(OutageWork &)>> m_jobs;
    std::vector<std::unique_ptr<Worker>> m_workers;
    Fiber m_coordinating{m_world.scheduler, m_host.isFrozen, [this] { keep(); }};
    std::vector<std::unique_ptr<Fiber>> m_storing;
    std::unique_ptr<Fiber> m_reporting;
    Fiber m_evaluating{m_world.scheduler, m_host.isFrozen, [this] { evaluate(); }};
    Fiber m_notifying{m_world.scheduler, m_host.isFrozen, [this] { notify(); }};
};

} // namespace mdash::simulator
