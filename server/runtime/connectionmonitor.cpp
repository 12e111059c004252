#include "runtime/connectionmonitor.h"

#include "platform/storage/connectionusage.h"

namespace mdash {
namespace {

constexpr Millis connectionCheckInterval = std::chrono::seconds(10);

} // namespace

ConnectionMonitor::ConnectionMonitor(NodeBase &node)
    : m_node(node), m_open(registeredGauge(*node.registry, "md_database_connections", "Database connections that this node has open.")),
      m_limit(registeredGauge(*node.registry, "md_database_max_connections", "The database server's max_connections; 0 for SQLite."))
{}

void ConnectionMonitor::refresh()
{
    m_open.Set(openDatabaseConnections);
}

void ConnectionMonitor::check(Database &database)
{
    if (m_node.boot.now() < m_nextCheck)
        return;
    m_nextCheck = m_node.boot.now() + connectionCheckInterval;
    const auto usage = readConnectionUsage(database);
    if (!usage)
        return; // the failed statement is logged
    m_limit.Set(static_cast<double>(usage->limit));
}

} // namespace mdash
