#pragma once

#include "base/computation.h"
#include "platform/work/cpulimit.h"

namespace mdash {

/// Runs @p step as a Computation within the budget of @p held, and adds to @p held what it leaves allocated. For a request whose data
/// outlives its steps. Throws LimitReached.
inline void measureInto(const MemoryCharge &held, const std::function<void()> &step)
{
    const auto checkOuter = [outer = Computation::current()] {
        if (outer) // its CPU time includes that of the steps
            outer->check();
    };
    checkOuter();
    std::size_t bytes = 0;
    {
        Computation computation({.cpuTime = cpuTimeLimit, .memory = held.sibling()});
        step();
        computation.check();
        bytes = computation.heldBytes();
    }
    if (const auto added = held.add(bytes); !added)
        throw LimitReached(added.error());
    checkOuter();
}

} // namespace mdash
