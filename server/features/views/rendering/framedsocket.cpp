#include "features/views/rendering/framedsocket.h"

#include <cerrno>
#include <poll.h>
#include <sys/socket.h>

namespace mdash {
namespace {

/// Calls @p transfer, which is send() or recv(), until @p size bytes are transferred.
template<class Byte, class Transfer>
bool transferWhole(const FramedSocket &socket, Byte *bytes, std::size_t size, Transfer transfer)
{
    for (std::size_t done = 0; done < size;) {
        pollfd wanted{socket.descriptor, std::is_const_v<Byte> ? POLLOUT : POLLIN, 0};
        if (socket.shouldContinue && !socket.shouldContinue())
            return false;
        if (poll(&wanted, 1, socket.shouldContinue ? 100 : -1) <= 0)
            continue;
        const ssize_t count = transfer(socket.descriptor, bytes + done, size - done, MSG_DONTWAIT | MSG_NOSIGNAL);
        if (count > 0)
            done += static_cast<std::size_t>(count);
        else if (count == 0 || (errno != EAGAIN && errno != EINTR))
            return false;
    }
    return true;
}

} // namespace

bool FramedSocket::send(std::string_view frame) const
{
    const std::size_t size = frame.size();
    return transferWhole(*this, reinterpret_cast<const char *>(&size), sizeof size, ::send) &&
           transferWhole(*this, frame.data(), size, ::send);
}

std::optional<std::string> FramedSocket::receive() const
{
    std::size_t size = 0;
    if (!transferWhole(*this, reinterpret_cast<char *>(&size), sizeof size, ::recv) || size > maxFrameLength)
        return std::nullopt;
    std::string frame(size, '\0');
    return transferWhole(*this, frame.data(), size, ::recv) ? std::optional(std::move(frame)) : std::nullopt;
}

} // namespace mdash
