#pragma once

#include "platform/net/addresspolicy.h"

#include <future>
#include <map>

namespace mdash {

/// Resolves the targets of proxied requests for the address check, because curl leaves that to the proxy. Never blocks. Egress thread only.
class NameLookups
{
public:
    /// The addresses of @p host. Empty if only the proxy can resolve it. Returns nullopt while the lookup runs: call again later.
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
