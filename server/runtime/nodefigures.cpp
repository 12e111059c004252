#include "runtime/nodefigures.h"

#include "platform/feature/registeredmetrics.h"

namespace mdash {
NodeFigures::NodeFigures(prometheus::Registry &registry)
    : m_tickedAt(std::chrono::steady_clock::now()),
      m_statements(registeredCounter(registry, "md_db_statements_total", "Database statements run by this node.")),
      m_statementSeconds(registeredCounter(registry, "md_db_seconds_total", "Total duration of database statements, in seconds.")),
      m_lag(registeredGauge(registry, "md_main_loop_lag_seconds", "Delay of the main loop's last tick, in seconds.")),
      m_queueLength(registeredGauge(registry, "md_worker_queue_length", "Requests waiting for a worker thread."))
{
}

std::shared_ptr<void> NodeFigures::watch(const Database &database)
{
    {
        const std::lock_guard lock(m_watched->mutex);
        m_watched->databases.push_back(&database);
    }
    return {nullptr, [watched = m_watched, &database](void *) {
                const std::lock_guard lock(watched->mutex);
                std::erase(watched->databases, &database);
            }};
}

void NodeFigures::refresh(std::chrono::milliseconds interval, std::size_t waitingForWorkers)
{
    const auto now = std::chrono::steady_clock::now();
    const std::chrono::duration<double> late = now - m_tickedAt - interval;
    m_tickedAt = now;
    m_lag.Set(std::max(0.0, late.count()));
    double statements = 0, seconds = 0;
    {
        const std::lock_guard lock(m_watched->mutex);
        for (const Database *database : m_watched->databases) {
            statements += static_cast<double>(database->statementCount());
            seconds += std::chrono::duration<double>(database->statementTime()).count();
        }
    }
    if (statements > m_statements.Value())
        m_statementAt = now;
    moveTo(m_statements, statements);
    moveTo(m_statementSeconds, seconds);
    m_queueLength.Set(static_cast<double>(waitingForWorkers));
}

std::chrono::milliseconds NodeFigures::timeWithoutStatements() const
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - m_statementAt.load());
}

} // namespace mdash
