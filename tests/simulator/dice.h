#pragma once

#include "base/clock.h"

#include <random>

namespace mdash::simulator {

/// A random generator that gives the same values with every standard library. Ranges include both ends.
class Dice
{
public:
    explicit Dice(unsigned seed) : m_engine(seed) {}

    [[nodiscard]] int pick(int least, int most) { return least + static_cast<int>(m_engine() % static_cast<unsigned>(most - least + 1)); }
    template<class Rep, class Period>
    [[nodiscard]] Millis pick(std::chrono::duration<Rep, Period> least, std::chrono::duration<Rep, Period> most)
    {
        return std::chrono::duration<Rep, Period>(pick(static_cast<int>(least.count()), static_cast<int>(most.count())));
    }
    [[nodiscard]] bool chance(int percent) { return pick(1, 100) <= percent; }
    [[nodiscard]] auto oneOf(const auto &values) { return *std::next(values.begin(), pick(0, static_cast<int>(values.size()) - 1)); }

private:
    std::mt19937 m_engine;
};

} // namespace mdash::simulator
