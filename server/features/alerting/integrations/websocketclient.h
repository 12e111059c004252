#pragma once

#include <QUrl>
#include <string>
#include <vector>

namespace mdash {

/// The client's side of a WebSocket (RFC 6455) that carries a stream of bytes. Pure: equal input gives equal frames.
class WebSocketClient
{
public:
    enum class Opcode : std::uint8_t { Binary = 2, Close = 8, Ping = 9, Pong = 10 };

    struct Ping
    {
        std::size_t streamSize = 0; // when it arrived
        std::string payload{};
    };
    struct Received
    {
        int status = 0; // of the handshake; 0 until its response is complete
        std::string stream{};
        std::vector<Ping> pings{};
        bool isClosed = false; // also if the handshake was refused
    };

    WebSocketClient(const QUrl &url, std::string_view protocol);

    [[nodiscard]] const std::string &handshake() const { return m_handshake; }
    /// @p position is the size of the frames before it, and gives each frame a mask of its own.
    [[nodiscard]] std::string frame(Opcode opcode, std::string_view bytes, std::size_t position) const;
    /// @p bytes are all that the server has sent.
    [[nodiscard]] static Received read(std::string_view bytes);

private:
    std::string m_handshake;
    QByteArray m_maskSeed;
};

} // namespace mdash
