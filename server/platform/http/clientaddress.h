#pragma once

#include "base/network.h"

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// The proxies whose X-Forwarded-… headers count.
class TrustedProxies
{
public:
    TrustedProxies() = default;
    /// Entries that are no network are left out.
    explicit TrustedProxies(const std::vector<std::string> &networks);
    [[nodiscard]] bool contains(std::string_view address) const;
    /// The right-most address of @p forwardedFor that is no trusted proxy; @p peer if there is none, or if the
    /// connection does not come from a trusted proxy.
    [[nodiscard]] std::string clientOf(std::string_view peer, std::string_view forwardedFor) const;

private:
    std::vector<Network> m_networks;
};

} // namespace mdash
