#pragma once

#include <functional>
#include <optional>
#include <string>

namespace mdash {

/// Length-prefixed messages between two local processes. Calls block, and fail once the peer has closed the socket.
struct FramedSocket
{
    static constexpr std::size_t maxFrameLength = 128u << 20;

    [[nodiscard]] bool send(std::string_view frame) const;
    [[nodiscard]] std::optional<std::string> receive() const;

    int descriptor; // not owned
    std::function<bool()> shouldContinue{}; // polled at least ten times a second; unset: wait forever
};

} // namespace mdash
