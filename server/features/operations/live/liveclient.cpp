#include "features/operations/live/liveclient.h"

#include "features/operations/live/livehub.h"
#include "features/operations/live/liveprotocol.h"
#include "features/operations/live/liveservice.h"
#include "platform/work/work.h"

#include <QUuid>

namespace mdash {

LiveClient::LiveClient(LiveHub &hub, Principal caller, std::optional<LivePush> push)
    : m_hub(hub), m_caller(std::move(caller)), m_id(QUuid::createUuid().toString(QUuid::WithoutBraces).toStdString()),
      m_push(std::move(push))
{
}

void LiveClient::onOpen(std::shared_ptr<WebSocket> socket)
{
    m_socket = std::move(socket);
    m_hub.add(shared_from_this());
}

void LiveClient::onMessage(std::string text)
{
    if (text == "{}")
        return readNext(); // the answer to our ping
    const bool isTaken = m_hub.run([self = shared_from_this(), text = std::move(text)](LiveService &service) {
        if (!Work::current().attempt([&] { self->isPushing() ? self->publish(text) : service.serve(*self, text); }))
            self->close(LiveEnd::serverError, "internal error");
    });
    if (!isTaken)
        close(LiveEnd::serverError, "the server is too busy");
}

/// As in Grafana, a message that cannot be read does not end the connection. The client gets the reason.
void LiveClient::publish(std::string_view lines)
{
    if (const auto done = m_push->publish(m_hub, lines); !done) {
        std::string text;
        JsonWriter(text).beginObject().member("message", done.error().detail).endObject();
        send(std::move(text));
    }
    readNext();
}

void LiveClient::onClosed()
{
    m_hub.remove(*this);
}

} // namespace mdash
