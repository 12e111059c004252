#pragma once

#include "base/computation.h"
#include "platform/work/cpulimit.h"

namespace mdash {

/// The Result of @p read, or the error of the limit that it reaches. What it allocates counts towards @p ofQuery's budget while it runs.
template<class Read>
[[nodiscard]] auto measuredRead(const MemoryCharge &ofQuery, const Read &read) -> decltype(read())
{
    const auto yield = [outer = Computation::current()](Computation::Micros, std::size_t) {
        if (outer) // it lets other computations run, and knows whether the result is still wanted
            outer->check();
    };
    try {
        Computation computation({.cpuTime = cpuTimeLimit, .memory = ofQuery.sibling(), .onSlice = yield});
        auto result = read();
        computation.check();
        return result;
    } catch (const LimitReached &limit) {
        return tl::unexpected(limit.error);
    }
}

} // namespace mdash
