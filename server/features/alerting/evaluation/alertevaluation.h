#pragma once

#include "features/alerting/evaluation/alertscheduler.h"
#include "platform/cluster/repeatingthread.h"
#include "platform/work/idleworker.h"

namespace mdash {

/// `[unified_alerting]`, as far as evaluation goes.
struct EvaluationOptions
{
    bool executes = true;
    EvaluationMode mode = EvaluationMode::All;
    EvaluationRun::Limits limits{};
    std::chrono::seconds leastInterval{10};
    int threads = 2;
    std::string recordingTarget{};
};

/// What evaluation needs of its node; outlives it.
struct EvaluationSurroundings
{
    DatabaseOptions database; // for connections of its own
    QString owner; // "node id/incarnation"
    const BootClock &clock;
    std::function<bool()> isReady; // the node; any thread
    std::function<QueryBackends(const Executor &)> backendsOn;
    KeyRing &keys;
    DataSourceSettingsCache &sourceSettings;
    prometheus::Registry &registry;
    Egress &egress;
    AlertRecorder::Listener recorded{};
};

/// Evaluates alert rules while it lives, on threads and connections that serve no request: two or more evaluate and record, one knows what
/// is due, one follows rules, policies and shards. Its end gives the node's shards to others.
class AlertEvaluation
{
public:
    AlertEvaluation(EvaluationOptions options, EvaluationSurroundings surroundings);
    ~AlertEvaluation();

    /// Look at the cluster now: a node came or went. Any thread.
    void wake() { m_keeping->wake(); }
    /// A folder may have got another name. Any thread.
    void readRulesAnew();
    /// Settings of data sources have changed, or the database has lost its newest commits. Any thread.
    void forget();

    [[nodiscard]] int shardsHeld() const { return m_shards.heldCount(); }
    [[nodiscard]] std::shared_ptr<const AlertBook::Rules> rules() const { return m_book.rules(); }

private:
    void post(std::function<void(EvaluationGraph &)> job);
    void schedule();
    void keep();
    void leave();
    [[nodiscard]] std::shared_ptr<EvaluationGraph> connect();
    [[nodiscard]] bool mayHold() const { return m_options.executes && m_surroundings.isReady(); }

    const EvaluationOptions m_options;
    const EvaluationSurroundings m_surroundings;
    IdleWorker m_idle; // reads answers of data sources
    EvaluationShare m_share;
    AlertBook m_book{m_options.leastInterval};
    AlertShards m_shards;
    DatabaseTime m_time;
    EvaluationMetrics m_metrics;
    AlertScheduler m_scheduler;
    AlertKeeper m_keeper;
    std::shared_ptr<EvaluationGraph> m_keepersGraph; // of the keeper's thread
    std::atomic<bool> m_isStopping{false}, m_heldLast{false};
    std::mutex m_mutex; // guards m_spare
    std::vector<Worker *> m_spare; // all threads; for jobs that must not be refused
    std::size_t m_nextSpare = 0;
    std::unique_ptr<WorkerPool> m_workers;
    std::unique_ptr<RepeatingThread> m_keeping, m_scheduling;
};

} // namespace mdash
