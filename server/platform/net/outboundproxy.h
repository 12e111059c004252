#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace mdash {

/// Selects the requests that go through a proxy, by the rules of Go's standard library. URLs may contain a password. A value type.
struct OutboundProxy
{
    std::string forHttp{}, forHttps{}; // URLs by the target's scheme; empty: connect directly
    std::string exceptions{}; // as in NO_PROXY: comma-separated names, domains, addresses and networks, each with an optional port
    bool exceptsLoopback = true;
    std::vector<std::pair<std::string, std::string>> headers{}; // for the proxy itself

    /// HTTP_PROXY, HTTPS_PROXY and NO_PROXY, or the same in lower case.
    [[nodiscard]] static OutboundProxy ofEnvironment();
    /// The proxy's URL with a scheme. Empty for a direct connection. @p host is in URL form.
    [[nodiscard]] std::string urlFor(std::string_view scheme, std::string_view host, int port) const;
    /// For the log, without credentials; empty if there is no proxy.
    [[nodiscard]] std::string description() const;
};

/// @p host in lower case, without brackets and without a trailing dot.
[[nodiscard]] std::string bareHost(std::string_view host);

} // namespace mdash
