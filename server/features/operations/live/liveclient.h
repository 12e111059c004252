#pragma once

#include "features/operations/live/livepush.h"
#include "model/principal.h"
#include "platform/http/websocket.h"

#include <atomic>

namespace mdash {

class LiveHub;

/// One client of `/api/live/ws`, or of `/api/live/push/:streamId`. Its messages are served on workers, one at a time and in their order.
class LiveClient final : public WebSocketHandler, public std::enable_shared_from_this<LiveClient>
{
public:
    /// @p hub outlives it. With @p push, each message is measurements instead of commands.
    LiveClient(LiveHub &hub, Principal caller, std::optional<LivePush> push = std::nullopt);

    /// As he was when the socket opened: a client whose rights by role change has to come anew.
    [[nodiscard]] const Principal &caller() const { return m_caller; }
    [[nodiscard]] const std::string &id() const { return m_id; }
    /// Whether this is the client's first command `connect`.
    [[nodiscard]] bool introduce() { return !m_isIntroduced.exchange(true); }
    [[nodiscard]] bool isIntroduced() const { return m_isIntroduced; }
    [[nodiscard]] bool isPushing() const { return m_push.has_value(); }

    // Any thread, once open:
    void send(std::shared_ptr<const std::string> message) { m_socket->send(std::move(message)); }
    void send(std::string message) { send(std::make_shared<const std::string>(std::move(message))); }
    void readNext() { m_socket->readNext(); }
    void close(quint16 code, std::string reason) { m_socket->close(code, std::move(reason)); }

private:
    void onOpen(std::shared_ptr<WebSocket> socket) override;
    void onMessage(std::string text) override;
    void onClosed() override;
    void publish(std::string_view lines);

    LiveHub &m_hub;
    const Principal m_caller;
    const std::string m_id;
    const std::optional<LivePush> m_push;
    std::atomic<bool> m_isIntroduced = false;
    std::shared_ptr<WebSocket> m_socket; // set before anybody else knows the client
};

} // namespace mdash
