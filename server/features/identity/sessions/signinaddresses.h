#pragma once

#include <deque>
#include <mutex>
#include <string>

namespace mdash {

/// Where the last sign-ins of a node came from. A balancer that is missing in `[server] trusted_proxies` shows by that: nearly everybody
/// seems to be it, and one who guesses passwords would slow down all. Thread-safe.
class SignInAddresses
{
public:
    /// @p isFromStrangeProxy as in Request.
    void note(const std::string &address, bool isFromStrangeProxy);
    /// The proxy that more than nine of ten came through, once there were some; empty if there is none.
    [[nodiscard]] std::string strangeProxy() const;

private:
    mutable std::mutex m_mutex; // guards what follows
    std::deque<std::string> m_last; // the newest last; empty for who came without a strange proxy
};

} // namespace mdash
