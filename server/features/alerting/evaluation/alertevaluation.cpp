#include "features/alerting/evaluation/alertevaluation.h"

#include "features/alerting/evaluation/evaluators.h"
#include "platform/work/cpulimit.h"
#include "platform/work/stuckthreads.h"

#include <QLoggingCategory>

namespace mdash {

namespace {

constexpr Millis scheduleInterval{100};
constexpr Millis reconnectDelay{500};
constexpr Millis stateWriteTimeout{10'000}; // a statement that hangs occupies a connection for this long
constexpr Millis stateLockTimeout{300}; // so that a locked row soon makes way for other rules
constexpr std::size_t maxWaitingJobs = 100'000;

/// It shares the pool, because a response can arrive after evaluation has stopped.
Executor watchedExecutor(const std::shared_ptr<ComputePool> &pool)
{
    return [pool](std::function<void()> step) {
        pool->post([step = Work::current().bind(std::move(step))] {
            watchThisThread("alert evaluation");
            noteThreadProgress();
            step();
        });
    };
}

} // namespace

AlertEvaluation::AlertEvaluation(EvaluationOptions options, EvaluationEnvironment environment)
    : m_options(options), m_environment(std::move(environment)), m_shared{m_environment.owner,
                                                                          m_environment.keys,
                                                                          m_environment.sourceSettings,
                                                                          m_environment.backendsOn(watchedExecutor(m_computations)),
                                                                          watchedExecutor(m_computations),
                                                                          &m_environment.egress,
                                                                          options.recordingTarget,
                                                                          m_environment.recorded,
                                                                          m_environment.copy,
                                                                          m_environment.peers,
                                                                          m_environment.work,
                                                                          options.hasOverloadAlerts},
      m_shards(m_environment.owner, options.mode, m_environment.clock), m_time(m_environment.clock), m_metrics(m_environment.registry),
      m_scheduler({m_shared, m_ruleRegistry, m_shards, m_time, m_metrics}, options.mode, options.limits, m_environment.clock,
                  [this](std::function<void()> job) { post(std::move(job)); }),
      m_coordinator({m_shared, m_ruleRegistry, m_shards, m_time, m_metrics}, m_environment.clock,
                    [this](std::shared_ptr<TrackedRule> rule) { m_scheduler.schedulePersist(std::move(rule)); }),
      m_workers(std::make_unique<WorkerPool>(options.threads, maxWaitingJobs, [this](Worker &worker) -> std::shared_ptr<void> {
          watchThisThread("alert evaluation");
          const std::lock_guard lock(m_mutex);
          m_spare.push_back(&worker);
          return std::make_shared<std::monostate>();
      }))
{
    m_shared.gate = m_environment.database.gate;
    m_computations->start(options.threads, cpuTimeLimit);
    for (Storing &storing : m_storing) {
        const auto end = [this, &storing] {
            if (storing.writer)
                store(storing);
            storing.writer.reset();
            storing.context.reset();
        };
        storing.thread = std::make_unique<RepeatingThread>(reconnectDelay, [this, &storing] { store(storing); }, end);
    }
    m_shared.unstored.onUrgent = [this] { wakeWriters(); };
    m_keeping = std::make_unique<RepeatingThread>(AlertShards::pollInterval, [this] { keep(); }, [this] { leave(); });
    m_scheduling = std::make_unique<RepeatingThread>(scheduleInterval, [this] { schedule(); });
}

/// Records the results already received before releasing the shards.
AlertEvaluation::~AlertEvaluation()
{
    m_isStopping = true;
    m_scheduling.reset();
    m_scheduler.close();
    m_computations->stop();
    m_workers->stop();
    for (Storing &storing : m_storing)
        storing.thread.reset();
    m_keeping.reset();
}

/// Waits while the database is unavailable. Returns null if evaluation stops.
std::shared_ptr<EvaluationContext> AlertEvaluation::connect(const DatabaseOptions &options, WorkMonitor::Work work)
{
    for (WorkMonitor::Reporter reporter(m_environment.work, work);;) {
        auto connection = Database::open(options);
        if (connection)
            return std::make_shared<EvaluationContext>(m_shared, std::move(*connection));
        reporter.report(connection);
        if (m_isStopping)
            return nullptr;
        std::this_thread::sleep_for(reconnectDelay);
    }
}

/// The pool rejects jobs while it is slow. That must not lose results.
void AlertEvaluation::post(std::function<void()> job)
{
    if (Work::current()) // a job may be for other rules than the one that posts it
        return Work().run([&] { post(std::move(job)); });
    const auto shared = std::make_shared<std::function<void()>>(std::move(job));
    if (m_workers->post([shared](Worker &) { (*shared)(); }))
        return;
    const std::lock_guard lock(m_mutex);
    if (m_spare.empty())
        return;
    m_spare[m_nextSpare++ % m_spare.size()]->post(std::move(*shared));
}

void AlertEvaluation::store(Storing &storing)
{
    if (!storing.context) {
        DatabaseOptions options = m_environment.database;
        options.statementTimeout = stateWriteTimeout;
        if (options.kind != DatabaseKind::Sqlite)
            options.lockTimeout = stateLockTimeout;
        storing.context = connect(options, WorkMonitor::Work::States);
        if (!storing.context)
            return;
        storing.writer.emplace(ShardCoordinator::Caches{m_shared, m_ruleRegistry, m_shards, m_time, m_metrics}, *storing.context,
                               m_environment.clock);
    }
    watchThisThread("storing of alert states");
    while (storing.writer->run())
        noteThreadProgress();
}

void AlertEvaluation::wakeWriters()
{
    for (const Storing &storing : m_storing)
        storing.thread->wake();
}

void AlertEvaluation::schedule()
{
    watchThisThread("alert scheduling");
    if (!m_shared.unstored.isEmpty())
        wakeWriters();
    const bool areStatesFailing = m_environment.work->isFailing(WorkMonitor::Work::States);
    if (std::exchange(m_wereStatesFailing, areStatesFailing) && !areStatesFailing)
        m_keeping->wake();
    const bool mayHold = this->mayHold();
    if (m_heldLast.exchange(mayHold) != mayHold)
        m_keeping->wake();
    if (mayHold)
        m_scheduler.run();
}

void AlertEvaluation::keep()
{
    if (!m_coordinatorContext)
        m_coordinatorContext = connect(m_environment.database, WorkMonitor::Work::Shards);
    if (!m_coordinatorContext)
        return;
    watchThisThread("loading of alert rules");
    if (m_options.isOnlyForPanels) {
        if (const auto evaluators = findEvaluators(*m_coordinatorContext->database))
            m_isStandingBack = *evaluators == Evaluators::ForAllRules;
    }
    static_cast<void>(m_coordinator.run(*m_coordinatorContext, mayHold())); // the next poll retries
}

void AlertEvaluation::leave()
{
    if (m_coordinatorContext)
        m_coordinator.leave(*m_coordinatorContext->database);
    m_coordinatorContext.reset();
}

std::string AlertEvaluation::nameOf(const SourceProgress &source)
{
    const auto settings = m_shared.sources.find(OrgId{source.orgId}, {{}, source.uid}).value_or(nullptr);
    return settings ? settings->name : source.uid;
}

void AlertEvaluation::reloadRules()
{
    m_coordinator.reloadRules();
    wake();
}

void AlertEvaluation::forget()
{
    m_shared.sources.forget();
    m_shared.configs.forget();
    reloadRules();
}

} // namespace mdash
