#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mdash {

/// Which requests go through a proxy, by the rules of Go's standard library. URLs may hold a password. Plain value.
struct OutboundProxy
{
    std::string forHttp{}, forHttps{}; // URLs by the target's scheme; empty: connect directly
    std::string exceptions{}; // as NO_PROXY: names, domains, addresses and networks between commas, each with an optional port
    bool exceptsLoopback = true;
    std::vector<std::pair<std::string, std::string>> headers{}; // for the proxy itself

    /// HTTP_PROXY, HTTPS_PROXY and NO_PROXY, or the same in lower case.
    [[nodiscard]] static OutboundProxy ofEnvironment();
    /// The proxy's URL with a scheme; empty for a direct connection. @p host is as a URL has it.
    [[nodiscard]] std::string urlFor(std::string_view scheme, std::string_view host, int port) const;
    /// For the log, without credentials; empty if there is no proxy.
    [[nodiscard]] std::string description() const;
};

/// @p host in lower case, without brackets and without a trailing dot.
[[nodiscard]] std::string bareHost(std::string_view host);

} // namespace mdash
