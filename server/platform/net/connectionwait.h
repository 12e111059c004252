#pragma once

#include <atomic>
#include <memory>

namespace mdash {

/// How many requests of one query are waiting for a connection of this node. Such a request's timeout begins only when it has one.
using ConnectionWaits = std::shared_ptr<std::atomic<int>>;

/// Counts a wait until the result is destroyed. Returns null if @p waits is null.
[[nodiscard]] inline std::shared_ptr<void> beginConnectionWait(const ConnectionWaits &waits)
{
    if (!waits)
        return nullptr;
    ++*waits;
    return {waits.get(), [waits](void *) { --*waits; }};
}

} // namespace mdash
