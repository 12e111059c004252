#include "features/alerting/evaluation/alertevaluation.h"

namespace mdash {
namespace {

constexpr Millis scheduleEvery{100};
constexpr Millis connectAgainAfter{500};
constexpr std::size_t mostWaitingJobs = 100'000;

} // namespace

AlertEvaluation::AlertEvaluation(EvaluationOptions options, EvaluationSurroundings surroundings)
    : m_options(options), m_surroundings(std::move(surroundings)),
      m_share{m_surroundings.owner, m_surroundings.keys,    m_surroundings.sourceSettings, m_surroundings.backendsOn(m_idle.executor()),
              m_idle.executor(),    &m_surroundings.egress, options.recordingTarget,       m_surroundings.recorded},
      m_shards(m_surroundings.owner, options.mode, m_surroundings.clock), m_time(m_surroundings.clock), m_metrics(m_surroundings.registry),
      m_scheduler({m_share, m_book, m_shards, m_time, m_metrics}, options.mode, options.limits, m_surroundings.clock,
                  [this](std::function<void(EvaluationGraph &)> job) { post(std::move(job)); }),
      m_keeper({m_share, m_book, m_shards, m_time, m_metrics}, m_surroundings.clock,
               [this](std::shared_ptr<TrackedRule> rule) { m_scheduler.settleSoon(std::move(rule)); }),
      m_workers(std::make_unique<WorkerPool>(options.threads, mostWaitingJobs, [this](Worker &worker) -> std::shared_ptr<void> {
          auto graph = connect();
          const std::lock_guard lock(m_mutex);
          if (graph)
              m_spare.push_back(&worker);
          return graph;
      }))
{
    m_idle.attach(*m_workers);
    m_keeping = std::make_unique<RepeatingThread>(
        AlertShards::lookEvery, [this] { keep(); }, [this] { leave(); });
    m_scheduling = std::make_unique<RepeatingThread>(scheduleEvery, [this] { schedule(); });
}

/// What was answered is still recorded, before the shards go.
AlertEvaluation::~AlertEvaluation()
{
    m_isStopping = true;
    m_scheduling.reset();
    m_scheduler.close();
    m_idle.detach();
    m_workers->stop();
    m_keeping.reset();
}

/// Waits for a database that does not answer. Null when evaluation ends.
std::shared_ptr<EvaluationGraph> AlertEvaluation::connect()
{
    for (;;) {
        if (auto connection = Database::open(m_surroundings.database))
            return std::make_shared<EvaluationGraph>(m_share, std::move(*connection));
        if (m_isStopping)
            return nullptr;
        std::this_thread::sleep_for(connectAgainAfter);
    }
}

/// The pool refuses jobs while it is slow, as behind a database that hangs; results must not be lost by that.
void AlertEvaluation::post(std::function<void(EvaluationGraph &)> job)
{
    const auto shared = std::make_shared<std::function<void(EvaluationGraph &)>>(std::move(job));
    if (m_workers->post([shared](Worker &worker) { (*shared)(worker.graph<EvaluationGraph>()); }))
        return;
    const std::lock_guard lock(m_mutex);
    if (m_spare.empty())
        return;
    Worker &worker = *m_spare[m_nextSpare++ % m_spare.size()];
    worker.post([shared, &worker] { (*shared)(worker.graph<EvaluationGraph>()); });
}

void AlertEvaluation::schedule()
{
    const bool mayHold = this->mayHold();
    if (m_heldLast.exchange(mayHold) != mayHold)
        m_keeping->wake();
    if (mayHold)
        m_scheduler.run();
}

void AlertEvaluation::keep()
{
    if (!m_keepersGraph)
        m_keepersGraph = connect();
    if (m_keepersGraph)
        static_cast<void>(m_keeper.run(*m_keepersGraph, mayHold())); // the next look tries again
}

void AlertEvaluation::leave()
{
    if (m_keepersGraph)
        static_cast<void>(m_shards.giveBack(*m_keepersGraph->database));
    m_keepersGraph.reset();
}

void AlertEvaluation::readRulesAnew()
{
    m_keeper.readRulesAnew();
    wake();
}

void AlertEvaluation::forget()
{
    m_share.sources.forget();
    m_share.configs.forget();
    readRulesAnew();
}

} // namespace mdash
