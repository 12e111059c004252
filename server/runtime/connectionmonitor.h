#pragma once

#include "platform/feature/nodebase.h"
#include "platform/feature/registeredmetrics.h"

namespace mdash {

/// Exports the node's database connections and the server's limit as metrics.
class ConnectionMonitor
{
public:
    explicit ConnectionMonitor(NodeBase &node);

    /// Updates the node's own count. Any thread.
    void refresh();
    /// Reads the server's limit, unless that was done in the last ten seconds. Cluster thread.
    void check(Database &database);

private:
    NodeBase &m_node;
    prometheus::Gauge &m_open, &m_limit;
    Millis m_nextCheck{0}; // by the boot clock
};

} // namespace mdash
