#include "base/network.h"

#include "base/utf8.h"

#include <arpa/inet.h>

#include <algorithm>
#include <charconv>
#include <string>

namespace mdash {

std::optional<IpBytes> parseIp(std::string_view address)
{
    const std::string text(address);
    IpBytes bytes{};
    if (inet_pton(AF_INET6, text.c_str(), bytes.data()) == 1)
        return bytes;
    bytes = {};
    bytes[10] = bytes[11] = 0xff;
    if (inet_pton(AF_INET, text.c_str(), bytes.data() + 12) == 1)
        return bytes;
    return std::nullopt;
}

std::optional<Network> Network::parse(std::string_view text)
{
    text = trimmed(text);
    const std::size_t slash = std::min(text.find('/'), text.size());
    const auto bytes = parseIp(text.substr(0, slash));
    if (!bytes)
        return std::nullopt;
    Network network;
    network.m_bytes = *bytes;
    if (slash == text.size())
        return network;
    const bool isV4 = text.find(':') == std::string_view::npos;
    int bits = 0;
    const auto [end, error] = std::from_chars(text.data() + slash + 1, text.data() + text.size(), bits);
    if (error != std::errc() || end != text.data() + text.size() || bits < 0 || bits > (isV4 ? 32 : 128))
        return std::nullopt;
    network.m_bits = isV4 ? 96 + bits : bits;
    return network;
}

bool Network::contains(std::string_view address) const
{
    const auto bytes = parseIp(address);
    return bytes && contains(*bytes);
}

bool Network::contains(const IpBytes &address) const
{
    const auto whole = static_cast<std::size_t>(m_bits / 8);
    if (!std::equal(m_bytes.begin(), m_bytes.begin() + static_cast<std::ptrdiff_t>(whole), address.begin()))
        return false;
    const int rest = m_bits % 8;
    return rest == 0 || ((m_bytes[whole] ^ address[whole]) >> (8 - rest)) == 0;
}

} // namespace mdash
