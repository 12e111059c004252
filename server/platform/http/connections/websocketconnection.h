#pragma once

#include "platform/http/connections/upgradedstream.h"
#include "platform/http/httpoptions.h"
#include "platform/http/websocket.h"

namespace mdash {

/// Frames, pings and the closing handshake of a WebSocket on a connection that it has taken over. What is not of WebSocket is
/// called on the I/O thread.
class WebSocketConnection : public WebSocket
{
public:
    /// Answers 101 and opens.
    virtual void start() = 0;
    virtual void onBytes() = 0;
    virtual void onWritten(bool isGood) = 0;
    /// The connection has ended.
    virtual void onEnded() = 0;
};

/// @p options outlive the connection.
[[nodiscard]] std::shared_ptr<WebSocketConnection> makeWebSocket(boost::asio::io_context &io, std::shared_ptr<UpgradedConnection> connection,
                                                                 WebSocketUpgrade upgrade, const HttpOptions &options);

} // namespace mdash
