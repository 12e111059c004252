#pragma once

#include "simulator/world.h"

namespace mdash::simulator {

/// Keeps Delivery::knownTo: who must know of a delivery by now, given the faults. It does not ask the nodes.
class Knowledge
{
public:
    explicit Knowledge(World &world) : m_world(world) {}

    /// Call every second.
    void step();

private:
    [[nodiscard]] bool canLearn(int learner, int from) const;
    void forget(const Fault &fault);
    void spread(Delivery &delivery, int learner, int from);

    World &m_world;
    std::map<std::pair<int, int>, Millis> m_apartAt; // when the first could last not learn from the second
    std::size_t m_faults = 0; // that forget() has seen
};

} // namespace mdash::simulator
