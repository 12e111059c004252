#pragma once

#include "platform/net/addresspolicy.h"

#include <future>
#include <map>

namespace mdash {

/// Resolves the targets of proxied requests for the address check, which curl leaves to the proxy. Never blocks. Of the egress thread.
class NameLookups
{
public:
    /// The addresses of @p host; none if only the proxy can resolve it. Nullopt while the lookup runs: call again.
    [[nodiscard]] std::optional<std::vector<IpAddress>> addressesOf(const std::string &host);

private:
    struct Lookup
    {
        std::shared_future<std::vector<IpAddress>> addresses;
        std::chrono::steady_clock::time_point startedAt;

        [[nodiscard]] bool isDone() const { return addresses.wait_for(std::chrono::seconds(0)) == std::future_status::ready; }
    };
    std::map<std::string, Lookup> m_lookups; // by host
};

} // namespace mdash
