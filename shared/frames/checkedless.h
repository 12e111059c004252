#pragma once

#include "base/computation.h"

namespace mdash {

/// The comparison for a sort that may take too long to go without checkpoints.
inline constexpr auto checkedLess = [](const auto &a, const auto &b) {
    checkpoint();
    return a < b;
};

} // namespace mdash
