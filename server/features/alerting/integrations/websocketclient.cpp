#include "features/alerting/integrations/websocketclient.h"

#include "platform/crypto/random.h"

#include <QCryptographicHash>

namespace mdash {

WebSocketClient::WebSocketClient(const QUrl &url, std::string_view protocol) : m_maskSeed(randomBytes(16))
{
    const QByteArray target = url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority | QUrl::RemoveFragment);
    const QString host = url.adjusted(QUrl::RemoveUserInfo).authority(QUrl::FullyEncoded);
    m_handshake = (target.startsWith('/') ? "GET " : "GET /") + target.toStdString() + " HTTP/1.1\r\nHost: " + host.toStdString() +
                  "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: " +
                  randomBytes(16).toBase64().toStdString() + "\r\nSec-WebSocket-Protocol: " + std::string(protocol) + "\r\n\r\n";
}

std::string WebSocketClient::frame(Opcode opcode, std::string_view bytes, std::size_t position) const
{
    constexpr int isFinal = 0x80, isMasked = 0x80;
    const std::string mask =
        QCryptographicHash::hash(m_maskSeed + QByteArray::number(quint64{position}), QCryptographicHash::Sha256).left(4).toStdString();
    const std::size_t size = bytes.size(), extraBytes = size < 126 ? 0 : size <= 0xffff ? 2 : 8;
    std::string framed{static_cast<char>(isFinal | static_cast<int>(opcode)), static_cast<char>(isMasked | (extraBytes == 0   ? size
                                                                                                            : extraBytes == 2 ? 126
                                                                                                                              : 127))};
    for (std::size_t i = extraBytes; i > 0; --i)
        framed += static_cast<char>(size >> 8 * (i - 1));
    framed += mask;
    for (std::size_t i = 0; i < size; ++i)
        framed += static_cast<char>(bytes[i] ^ mask[i % mask.size()]);
    return framed;
}

WebSocketClient::Received WebSocketClient::read(std::string_view bytes)
{
    constexpr int switchingProtocols = 101;
    const std::size_t headEnd = bytes.find("\r\n\r\n");
    if (headEnd == bytes.npos)
        return {};
    Received received{.status = QByteArray::fromStdString(std::string(bytes.substr(0, headEnd))).mid(9, 3).toInt()};
    received.isClosed = received.status != switchingProtocols;
    for (bytes.remove_prefix(headEnd + 4); !received.isClosed && bytes.size() >= 2;) {
        const auto opcode = static_cast<Opcode>(bytes[0] & 0x0f);
        const int shortSize = bytes[1] & 0x7f;
        const std::size_t start = shortSize < 126 ? 2 : shortSize == 126 ? 4 : 10;
        std::size_t size = start == 2 ? static_cast<std::size_t>(shortSize) : 0;
        for (const char byte : bytes.substr(2, start - 2))
            size = size << 8 | static_cast<unsigned char>(byte);
        if (bytes.size() < start || bytes.size() - start < size)
            break;
        received.stream += opcode < Opcode::Close ? bytes.substr(start, size) : std::string_view();
        if (opcode == Opcode::Ping)
            received.pings.push_back({received.stream.size(), std::string(bytes.substr(start, size))});
        received.isClosed = opcode == Opcode::Close;
        bytes.remove_prefix(start + size);
    }
    return received;
}

} // namespace mdash
