#include "runtime/databasemetrics.h"

#include "platform/cluster/eventbus.h"
#include "platform/feature/registeredmetrics.h"
#include "platform/storage/databasegate.h"


namespace mdash {
DatabaseMetrics::DatabaseMetrics(prometheus::Registry &registry, DatabaseGate &gate, EventBus &bus)
    : m_gate(gate), m_bus(bus),
      m_lag(registeredGauge(registry, "md_events_lag_seconds",
                            "How long this node has been unable to read cluster events, in seconds; 0 if it is up to date.")),
      m_reconnects(registeredCounter(registry, "md_db_reconnects_total", "Database connections that were lost and reopened.")),
      m_resyncs(registeredCounter(registry, "md_events_resync_total", "Full reloads of state after cluster events were lost."))
{
    auto &up = registeredGauge(registry, "md_db_up", "1 if the database is responding, otherwise 0.");
    up.Set(1);
    gate.onChange([&up](bool isOpen) { up.Set(isOpen ? 1 : 0); });
    auto &applied =
        prometheus::BuildCounter().Name("md_events_applied_total").Help("Cluster events applied by this node.").Register(registry);
    bus.subscribe({}, [&applied](const ReceivedEvent &event) { applied.Add({{"topic", event.topic.toStdString()}}).Increment(); });
}

void DatabaseMetrics::refresh()
{
    m_lag.Set(std::chrono::duration<double>(m_bus.lag()).count());
    moveTo(m_reconnects, static_cast<double>(m_gate.reconnects()));
    moveTo(m_resyncs, static_cast<double>(m_bus.resyncs()));
}

} // namespace mdash
