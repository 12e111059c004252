#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace mdash {

/// An IP address in network byte order. IPv4 is stored as IPv4-mapped IPv6, so the two are comparable.
using IpBytes = std::array<std::uint8_t, 16>;
[[nodiscard]] std::optional<IpBytes> parseIp(std::string_view address);

/// An IP network such as 10.0.0.0/8 or ::1.
class Network
{
public:
    /// nullopt if @p text is neither an address nor a network.
    [[nodiscard]] static std::optional<Network> parse(std::string_view text);
    [[nodiscard]] bool contains(std::string_view address) const;
    [[nodiscard]] bool contains(const IpBytes &address) const;

private:
    IpBytes m_bytes{};
    int m_bits = 128;
};

} // namespace mdash
