#pragma once

#include "features/datasources/queries/replicamonitor.h"
#include "simulator/world.h"

namespace mdash::simulator {

/// The team's two servers as one node sees them, behind the product's ReplicaMonitor and ReplicatedBackend.
class ReplicaPair
{
public:
    explicit ReplicaPair(World &world);
    ~ReplicaPair();

    [[nodiscard]] const std::shared_ptr<ReplicaMonitor> &monitor() const { return m_monitor; }
    [[nodiscard]] std::shared_ptr<DataSourceBackend> backend() const;
    /// Call twice a second.
    void step();

private:
    class Servers;

    World &m_world;
    std::multimap<Millis, std::function<void()>> m_timers;
    const std::shared_ptr<ReplicaMonitor> m_monitor;
    const std::shared_ptr<Servers> m_servers;
    Millis m_ticksAt{0};
};

} // namespace mdash::simulator
