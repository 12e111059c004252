#pragma once

namespace mdash {

/// The only exception that Work lets through. The simulator throws it to unwind the stack of a node that it kills.
struct ThreadKilled
{};

} // namespace mdash
