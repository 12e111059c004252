#pragma once

#include "rawclient.h"

#include <optional>

namespace mdash {

/// A client that sends exactly the frames it is told to, also those that no library would make.
class WebSocketClient
{
public:
    struct Frame
    {
        int opcode = 0; // 0: nothing came in time, or the connection ended
        std::string payload;

        [[nodiscard]] int closeCode() const
        {
            return payload.size() < 2 ? 0 : (static_cast<unsigned char>(payload[0]) << 8) | static_cast<unsigned char>(payload[1]);
        }
    };

    explicit WebSocketClient(quint16 port, const std::string &headers = {}, int receiveBuffer = 0) : m_client(port, receiveBuffer)
    {
        m_client.send("GET /socket HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: keep-alive, Upgrade\r\n"
                      "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n" + headers + "\r\n");
        answer = m_client.read();
    }

    /// @p first is the first byte of the frame.
    void sendFrame(int first, std::string_view payload, bool isMasked = true)
    {
        std::string frame(1, static_cast<char>(first));
        const char mask = isMasked ? '\x80' : '\0';
        if (payload.size() < 126) {
            frame += static_cast<char>(mask | static_cast<char>(payload.size()));
        } else {
            const bool isLarge = payload.size() > 0xFFFF;
            frame += static_cast<char>(mask | (isLarge ? 127 : 126));
            for (int shift = isLarge ? 56 : 8; shift >= 0; shift -= 8)
                frame += static_cast<char>(payload.size() >> shift);
        }
        if (isMasked)
            frame += std::string(4, '\0'); // a key that changes nothing
        m_client.send(frame.append(payload));
    }
    void sendText(std::string_view text) { sendFrame(0x81, text); }

    Frame read(std::chrono::milliseconds timeout = std::chrono::milliseconds(hangLimit))
    {
        const auto head = m_client.takeBytes(2, timeout);
        if (head.size() < 2)
            return {};
        std::size_t size = static_cast<unsigned char>(head[1]);
        const int more = size == 126 ? 2 : size == 127 ? 8 : 0;
        if (more > 0) {
            size = 0;
            for (const char byte : m_client.takeBytes(static_cast<std::size_t>(more), timeout))
                size = (size << 8) | static_cast<unsigned char>(byte);
        }
        return {head[0] & 0x0F, m_client.takeBytes(size, timeout)};
    }
    [[nodiscard]] RawClient &raw() { return m_client; }

private:
    RawClient m_client;

public:
    RawAnswer answer; // to the upgrade
};

} // namespace mdash
