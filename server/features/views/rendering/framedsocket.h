#pragma once

#include <functional>
#include <optional>
#include <string>

namespace mdash {

/// Messages with their length in front, between two processes of one machine. Calls block, and fail once the other end is gone.
struct FramedSocket
{
    static constexpr std::size_t longestFrame = 128u << 20;

    [[nodiscard]] bool send(std::string_view frame) const;
    [[nodiscard]] std::optional<std::string> receive() const;

    int descriptor; // not owned
    std::function<bool()> mayGoOn{}; // asked at least ten times a second; none: waits for ever
};

} // namespace mdash
