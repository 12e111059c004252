#include "features/selfmetrics/selfmetricsfeature.h"

#include "features/health/processmetrics.h"
#include "features/queries/countedbackend.h"

#include <malloc.h>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

void SelfMetricsNode::start()
{
    for (const auto delay : {500ms, 5'000ms}) // two make a rate: who opens a page at once sees one
        QTimer::singleShot(delay, &m_timer, [this] { collect(); });
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { collect(); });
    m_timer.start(SelfMetricsService::interval);
}

/// Collected here, written by a worker. A database that does not answer costs a gap in the figures, no more.
void SelfMetricsNode::collect()
{
    auto families = m_registry.Collect();
    appendProcessMetrics(families);
    static_cast<void>(m_post([values = m_collector.collect(families)](Worker &worker) { worker.record(values); }));
}

SelfMetricsWorker::SelfMetricsWorker(WorkerBase &worker, Needs needs)
    : store(worker.database), service(store, worker.node.name()), m_sessions(needs.get<SessionsWorker>().service),
      m_listeners(needs.get<SelfMetricsNode>().listeners())
{
    needs.get<QueriesWorker>().backends.add({"metrics-dashboard-self"},
                                            std::make_shared<CountedBackend>(std::make_shared<SelfMetricsBackend>(service),
                                                                             needs.get<QueriesNode>().counters(),
                                                                             needs.get<QueriesNode>().running()));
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
    for (const auto &tell : m_listeners)
        tell(values);
    if (const auto done = service.record(values); !done && done.error().code != ErrorCode::Unavailable)
        qWarning().noquote() << "key figures not written:" << done.error().detail;
    malloc_trim(0); // what large dashboards left free lies between what is kept, so that the library would keep it
}

} // namespace mdash
