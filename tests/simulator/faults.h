#pragma once

#include "simulator/databaseserver.h"

#include <list>

namespace mdash::simulator {

/// Begins and ends the faults of the schedule. One that is impossible at its time, such as the crash of a stopped node, is left out.
class Faults
{
public:
    explicit Faults(World &world) : m_world(world), m_waiting(world.schedule.faults.begin(), world.schedule.faults.end()) {}

    /// Call every second.
    void step();

private:
    [[nodiscard]] bool isPossible(const Fault &fault) const;
    void begin(Fault fault);
    void record(const Fault &fault);
    void replaceDatabase(const Fault &fault);
    void endReplacement(const Fault &fault, const Image &present, const Image &backup);
    void breakNode(const Fault &fault, SimulatedNode &node);
    void stepClock(const Fault &fault);
    void startWhenStopped(SimulatedNode &node, Millis time);
    void at(Millis time, std::function<void()> action) { m_due.emplace(time, std::move(action)); }

    World &m_world;
    std::list<Fault> m_waiting;
    std::multimap<Millis, std::function<void()>> m_due;
    std::map<Millis, Image> m_backups; // every 10 s
};

} // namespace mdash::simulator
