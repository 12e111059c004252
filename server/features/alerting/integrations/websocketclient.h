#pragma once

#include <QUrl>
#include <string>

namespace mdash {

/// The client's side of a WebSocket (RFC 6455) that carries a stream of bytes. Pure: equal input gives equal frames.
class WebSocketClient
{
public:
    struct Received
    {
        int status = 0; // of the handshake; 0 until its response is complete
        std::string stream{};
        bool isClosed = false; // also if the handshake was refused
    };

    WebSocketClient(const QUrl &url, std::string_view protocol);

    [[nodiscard]] const std::string &handshake() const { return m_handshake; }
    [[nodiscard]] std::string frame(std::string_view bytes) const;
    /// @p bytes are all that the server has sent.
    [[nodiscard]] static Received read(std::string_view bytes);

private:
    std::string m_handshake, m_mask;
};

} // namespace mdash
