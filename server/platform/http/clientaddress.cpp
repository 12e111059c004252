#include "platform/http/clientaddress.h"

#include "base/utf8.h"

#include <algorithm>

namespace mdash {

namespace {

/// The address without brackets and port, as proxies write it: "[::1]:443", "10.0.0.1:80", "10.0.0.1".
std::string_view bare(std::string_view text)
{
    text = trimmed(text);
    if (text.starts_with('['))
        return text.substr(1, text.find(']') - 1);
    const std::size_t colon = text.find(':');
    return colon != std::string_view::npos && text.find(':', colon + 1) == std::string_view::npos ? text.substr(0, colon)
                                                                                                  : text;
}

} // namespace

TrustedProxies::TrustedProxies(const std::vector<std::string> &networks)
{
    for (const std::string &text : networks) {
        if (const auto network = Network::parse(text))
            m_networks.push_back(*network);
    }
}

bool TrustedProxies::contains(std::string_view address) const
{
    return std::any_of(m_networks.begin(), m_networks.end(),
                       [&](const Network &network) { return network.contains(address); });
}

std::string TrustedProxies::clientOf(std::string_view peer, std::string_view forwardedFor) const
{
    std::string_view client = peer;
    while (!forwardedFor.empty() && contains(client)) {
        const std::size_t comma = forwardedFor.rfind(',');
        const std::string_view next = bare(comma == std::string_view::npos ? forwardedFor : forwardedFor.substr(comma + 1));
        if (!parseIp(next))
            break; // "unknown" or nonsense: what the proxy itself saw is the best there is
        client = next;
        forwardedFor = comma == std::string_view::npos ? std::string_view() : forwardedFor.substr(0, comma);
    }
    return std::string(client);
}

} // namespace mdash
