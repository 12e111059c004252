#include "features/operations/selfmetrics/selfmetricsfeature.h"

#include "features/datasources/datasources/builtinsources.h"
#include "features/datasources/queries/countedbackend.h"
#include "features/operations/health/processmetrics.h"

#include <malloc.h>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

Result<void> SelfMetricsNode::start()
{
    for (const auto delay : {500ms, 5'000ms}) // a rate needs two samples, so take both early
        QTimer::singleShot(delay, &m_timer, [this] { collect(); });
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { collect(); });
    m_timer.start(SelfMetricsService::interval);
    return {};
}

/// Collects the metrics here and stores them on a worker. An unresponsive database only causes a gap in the data.
void SelfMetricsNode::collect()
{
    auto families = m_registry.Collect();
    appendProcessMetrics(families);
    static_cast<void>(m_post([values = m_collector.collect(families)](Worker &worker) { worker.record(values); }));
}

SelfMetricsWorker::SelfMetricsWorker(WorkerBase &worker, Dependencies deps)
    : store(worker.database), service(store, worker.node.name()), m_sessions(deps.get<SessionsWorker>().service),
      m_listeners(deps.get<SelfMetricsNode>().listeners())
{
    deps.get<QueriesWorker>().backends.add(
        {selfMetricsType}, std::make_shared<CountedBackend>(std::make_shared<SelfMetricsBackend>(service),
                                                            deps.get<QueriesNode>().counters(), deps.get<QueriesNode>().running()));
}

std::vector<PeriodicJob> SelfMetricsWorker::jobs(NodeBase &)
{
    return {guardedJob(u"self-metrics"_s, 10min, [](Database &database) {
        return SelfMetricsStore(database).removeOlderThan(SelfMetricsService::keptFor, Jobs::batchRows);
    })};
}

void SelfMetricsWorker::record(FigureValues values)
{
    if (const auto sessions = m_sessions.countOfLastQuarterHour())
        setFigure(values, "md_sessions", static_cast<double>(*sessions));
    for (const auto &publish : m_listeners)
        publish(values);
    if (const auto done = service.record(values); !done && done.error().code != ErrorCode::Unavailable)
        qWarning().noquote() << "failed to record node metrics:" << done.error().detail;
    malloc_trim(0); // large dashboards fragment the heap, and the allocator would keep the free memory
}

} // namespace mdash
