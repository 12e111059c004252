#include "platform/net/addresspolicy.h"

#include "base/network.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netinet/in.h>

#include <array>
#include <cstring>

namespace mdash {
namespace {

constexpr std::array forbiddenNetworks{
    "0.0.0.0/8", // "this" network; Linux takes it for loopback
    "169.254.0.0/16", // link-local, cloud metadata
    "100.100.100.200", // cloud metadata
    "224.0.0.0/4", // multicast
    "240.0.0.0/4", // reserved, broadcast
    "::", // unspecified
    "fe80::/10", // link-local
    "ff00::/8", // multicast
    "fd00:ec2::254", // cloud metadata
    "2001::/32", // Teredo: hides an IPv4 address behind a relay
};

/// Loopback, site networks, carrier-grade NAT, protocol assignments, benchmarks.
constexpr std::array privateNetworks{"127.0.0.0/8", "::1",       "10.0.0.0/8",    "172.16.0.0/12", "192.168.0.0/16",
                                     "fc00::/7",    "fec0::/10", "100.64.0.0/10", "192.0.0.0/24",  "198.18.0.0/15"};

/// Where in an IPv6 address an IPv4 address is hidden; nullopt if it is not of such a form.
std::optional<std::size_t> embeddedV4(const std::array<std::uint8_t, 16> &bytes)
{
    constexpr std::array<std::uint8_t, 12> mapped{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};
    constexpr std::array<std::uint8_t, 12> compatible{};
    constexpr std::array<std::uint8_t, 12> nat64{0x00, 0x64, 0xff, 0x9b};
    const auto startsWith = [&](const auto &prefix) { return std::equal(prefix.begin(), prefix.end(), bytes.begin()); };
    const bool isLow = bytes[12] == 0 && bytes[13] == 0 && bytes[14] == 0; // ::, ::1
    if (startsWith(mapped) || startsWith(nat64) || (startsWith(compatible) && !isLow))
        return 12;
    if (bytes[0] == 0x20 && bytes[1] == 0x02)
        return 2;
    return std::nullopt;
}

IpAddress fromV6(const std::uint8_t *bytes)
{
    IpAddress address{.isV6 = true};
    std::memcpy(address.bytes.data(), bytes, 16);
    const auto hidden = embeddedV4(address.bytes);
    if (!hidden)
        return address;
    IpAddress inner;
    std::memcpy(inner.bytes.data(), bytes + *hidden, 4);
    return inner;
}

std::string normalised(std::string_view host)
{
    if (host.ends_with('.'))
        host.remove_suffix(1);
    std::string lower(host);
    for (char &c : lower) {
        if (c >= 'A' && c <= 'Z')
            c = static_cast<char>(c + 32);
    }
    return lower;
}

std::set<IpAddress> interfaceAddresses()
{
    std::set<IpAddress> addresses;
    ifaddrs *list = nullptr;
    if (getifaddrs(&list) != 0)
        return addresses;
    for (const ifaddrs *entry = list; entry; entry = entry->ifa_next) {
        if (!entry->ifa_addr)
            continue;
        if (const auto address = IpAddress::from(*entry->ifa_addr))
            addresses.insert(*address);
    }
    freeifaddrs(list);
    return addresses;
}

} // namespace

std::optional<IpAddress> IpAddress::from(const sockaddr &address)
{
    if (address.sa_family == AF_INET) {
        sockaddr_in v4{};
        std::memcpy(&v4, &address, sizeof v4);
        IpAddress result;
        std::memcpy(result.bytes.data(), &v4.sin_addr, 4);
        return result;
    }
    if (address.sa_family == AF_INET6) {
        sockaddr_in6 v6{};
        std::memcpy(&v6, &address, sizeof v6);
        return fromV6(v6.sin6_addr.s6_addr);
    }
    return std::nullopt;
}

std::optional<IpAddress> IpAddress::parse(const char *text)
{
    IpAddress result;
    if (inet_pton(AF_INET, text, result.bytes.data()) == 1)
        return result;
    std::array<std::uint8_t, 16> v6{};
    if (inet_pton(AF_INET6, text, v6.data()) == 1)
        return fromV6(v6.data());
    return std::nullopt;
}

AddressClass classOf(const IpAddress &address)
{
    const auto &own = address.bytes;
    const IpBytes bytes = address.isV6 ? own : IpBytes{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, own[0], own[1], own[2], own[3]};
    const auto holds = [&](const char *network) { return Network::parse(network).value().contains(bytes); };
    if (std::ranges::any_of(forbiddenNetworks, holds))
        return AddressClass::Forbidden;
    return std::ranges::any_of(privateNetworks, holds) ? AddressClass::Private : AddressClass::Public;
}

AddressPolicy::AddressPolicy(const EgressOptions &options)
    : m_ownPorts(options.ownPorts.begin(), options.ownPorts.end()), m_ownAddresses(interfaceAddresses())
{
    for (const std::string &entry : options.allowList)
        m_allowList.insert(normalised(entry));
}

bool AddressPolicy::isListed(std::string_view host, int port) const
{
    const std::string name = normalised(host);
    return m_allowList.contains(name) || m_allowList.contains(name + ':' + std::to_string(port));
}

bool AddressPolicy::allowsTarget(std::string_view host, int port) const
{
    constexpr int firstWebPort = 80; // below it: mail, name service, remote shells …
    if (!m_allowList.empty())
        return isListed(host, port);
    return port >= firstWebPort && port <= 65535;
}

bool AddressPolicy::allowsAddress(const IpAddress &address, int port) const
{
    const bool isLoopback = !address.isV6 && address.bytes[0] == 127;
    const bool isOurs = m_ownPorts.contains(port) && (m_ownAddresses.contains(address) || isLoopback);
    return !isOurs && classOf(address) != AddressClass::Forbidden;
}

} // namespace mdash
