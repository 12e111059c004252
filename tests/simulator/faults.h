#pragma once

#include "simulator/databaseserver.h"

#include <deque>

namespace mdash::simulator {

[[nodiscard]] const QStringList &faultNames(); // in the order of Fault::Kind

/// Begins and ends faults as the seed says, in clusters with quiet times between them. Leaves the last minutes without any.
class Faults
{
public:
    static constexpr Millis quietEnd = 4min;

    explicit Faults(World &world);
    /// Call every second.
    void step();

private:
    void beginAny();
    void begin(Fault fault, Millis duration, std::function<void()> onEnd = [] {});
    void breakDatabase(Fault fault, Millis duration);
    void replaceDatabase(Fault fault, Millis duration);
    void breakNode(Fault fault, Millis duration);
    void partition(Millis duration);
    void cutSources(Millis duration);
    void flap(int times);
    void relapse();
    void at(Millis time, std::function<void()> action) { m_due.emplace(time, std::move(action)); }
    /// Not empty.
    [[nodiscard]] std::set<int> someNodes();
    [[nodiscard]] std::set<int> evaluatingNodes() const;
    [[nodiscard]] std::set<int> nodesOtherThan(const std::set<int> &excluded) const;
    [[nodiscard]] bool isActive(Fault::Kind kind) const { return m_world.active(kind) != nullptr; }

    World &m_world;
    std::vector<Fault::Kind> m_kinds; // to draw from
    std::multimap<Millis, std::function<void()>> m_due;
    Millis m_nextAt = 40s;
    std::optional<OutagePhase> m_relapsesIn;
    std::deque<Image> m_backups; // every 10 s, newest last
};

} // namespace mdash::simulator
