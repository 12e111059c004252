#include "runtime/connectionmonitor.h"

#include "platform/storage/connectionusage.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr Millis connectionCheckInterval = std::chrono::seconds(10);

Finding connectionsWarning(const ConnectionUsage &usage)
{
    return {u"database-connections"_s,
            FindingLevel::Yellow,
            {},
            {},
            userText("cluster.connectionsHigh",
                     u"%1 of the database server's %2 connections are in use, so another node may fail to start."_s, usage.open,
                     usage.limit),
            userText("cluster.connectionsHighAdvice", u"Raise the database's max_connections, or lower [server] worker_threads."_s)};
}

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
    m_node.warnings.set(connectionsWarning(*usage), usage->isNearLimit());
}

} // namespace mdash
