#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>

namespace mdash {

/// Like `wait_for()`, but time in which this process did not run, because it was frozen or throttled, does not count towards @p limit.
template<class Condition>
bool waitWhileRunning(std::condition_variable &changed, std::unique_lock<std::mutex> &lock, std::chrono::milliseconds limit,
                      Condition isMet)
{
    constexpr std::chrono::milliseconds step{100};
    for (; limit.count() > 0; limit -= step) {
        if (changed.wait_for(lock, step, isMet))
            return true;
    }
    return false;
}

} // namespace mdash
