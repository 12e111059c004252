#pragma once

#include "base/computation.h"

#include <atomic>

namespace mdash {

/// `[server] cpu_time_limit`. Like the limits of memory, it is set once for the process.
inline std::atomic<Computation::Micros> cpuTimeLimit{Computation::Micros::max()};

} // namespace mdash
