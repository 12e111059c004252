#pragma once

#include "features/alerting/evaluation/alertscheduler.h"
#include "features/alerting/evaluation/statewriter.h"
#include "platform/cluster/repeatingthread.h"
#include "platform/work/computepool.h"
#include "platform/work/workers.h"

namespace mdash {

/// The evaluation settings of `[unified_alerting]`.
struct EvaluationOptions
{
    bool executes = true;
    EvaluationMode mode = EvaluationMode::All;
    EvaluationRun::Limits limits{};
    std::chrono::seconds minInterval{10};
    int threads = 2;
    std::string recordingTarget{};
    bool hasOverloadAlerts = true;
    bool isOnlyForPanels = false; // see AlertingSwitches
};

/// What evaluation needs from its node. Must outlive the evaluation.
struct EvaluationEnvironment
{
    DatabaseOptions database; // for dedicated connections
    QString owner; // "node id/incarnation"
    const BootClock &clock;
    std::function<bool()> isReady; // whether the node is ready; callable from any thread
    std::function<QueryBackends(const Executor &)> backendsOn;
    KeyRing &keys;
    DataSourceSettingsCache &sourceSettings;
    prometheus::Registry &registry;
    Egress &egress;
    AlertRecorder::Listener recorded{};
    const OutageControl *copy = nullptr; // set on the local copy
    PeerEvaluation *peers = nullptr;
    std::shared_ptr<WorkMonitor> work;
};

/// Evaluates alert rules during its lifetime, on threads and connections that serve no requests. Two or more threads evaluate, two
/// store states, one schedules, and one tracks rules, policies and shards. The destructor releases the node's shards.
class AlertEvaluation
{
public:
    AlertEvaluation(EvaluationOptions options, EvaluationEnvironment environment);
    ~AlertEvaluation();

    /// Polls the cluster now, because a node joined or left. Callable from any thread.
    void wake() { m_keeping->wake(); }
    /// Call when a folder may have been renamed. Callable from any thread.
    void reloadRules();
    /// Call when data source settings have changed or the database has lost its latest commits. Callable from any thread.
    void forget();

    /// A node that runs only the alerts of panels leaves all shards to nodes that evaluate every rule, whose other rules it would skip.
    [[nodiscard]] bool isStandingBack() const { return m_isStandingBack; }
    [[nodiscard]] int shardsHeld() const { return m_shards.heldCount(); }
    [[nodiscard]] const RuleRegistry &rules() const { return m_ruleRegistry; }
    [[nodiscard]] EvaluationReport report() const { return m_coordinator.report(); }
    /// The name of a data source that rules query, or else its UID.
    [[nodiscard]] std::string nameOf(const SourceProgress &source);
    /// Whether DefinitionCheck has found a change outside the nodes since the last call.
    [[nodiscard]] bool takeForeignChanges() { return m_shared.hasForeignChanges.exchange(false); }

private:
    /// The first two members belong to the thread.
    struct Storing
    {
        std::shared_ptr<EvaluationContext> context;
        std::optional<StateWriter> writer;
        std::unique_ptr<RepeatingThread> thread;
    };

    void wakeWriters();
    void post(std::function<void()> job);
    void schedule();
    void store(Storing &storing);
    void keep();
    void leave();
    [[nodiscard]] std::shared_ptr<EvaluationContext> connect(const DatabaseOptions &options, WorkMonitor::Work work);
    [[nodiscard]] bool mayHold() const { return m_options.executes && !m_isStandingBack && m_environment.isReady(); }

    const EvaluationOptions m_options;
    const EvaluationEnvironment m_environment;
    const std::shared_ptr<ComputePool> m_computations = std::make_shared<ComputePool>(); // parses responses, and computes slow rules
    EvaluationSharedState m_shared;
    RuleRegistry m_ruleRegistry{m_options.minInterval, m_environment.copy != nullptr, m_options.isOnlyForPanels};
    AlertShards m_shards;
    DatabaseTime m_time;
    EvaluationMetrics m_metrics;
    AlertScheduler m_scheduler;
    ShardCoordinator m_coordinator;
    std::shared_ptr<EvaluationContext> m_coordinatorContext; // used by the coordinator's thread
    std::atomic<bool> m_isStopping{false}, m_heldLast{false}, m_isStandingBack{false};
    bool m_wereStatesFailing = false; // used by the scheduling thread
    std::array<Storing, 2> m_storing;
    std::mutex m_mutex; // guards m_spare
    std::vector<Worker *> m_spare; // all threads; for jobs that must not be rejected
    std::size_t m_nextSpare = 0;
    std::unique_ptr<WorkerPool> m_workers;
    std::unique_ptr<RepeatingThread> m_keeping, m_scheduling;
};

} // namespace mdash
