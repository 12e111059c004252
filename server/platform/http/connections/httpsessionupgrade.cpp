#include "platform/http/connections/httpsession.h"

#include <algorithm>
#include <cstring>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// The request is answered: a node that drains does not wait for the WebSocket's end as for an answer's.
void HttpSession::upgrade(const Response &response)
{
    if (!m_isHttp11)
        return refuse(ErrorCode::InvalidInput, userText("http.webSocketNeedsHttp11", u"a WebSocket needs HTTP/1.1"_s), 426);
    WebSocketUpgrade wanted = *response.upgrade;
    wanted.headers = response.headers;
    record(response.status);
    releaseBody();
    uncountRequest();
    m_state = State::Upgraded;
    m_deadline = NoDeadline;
    m_webSocket = makeWebSocket(m_thread.io(), shared_from_this(), std::move(wanted), m_context.options);
    m_webSocket->start();
    ensureReading();
}

std::size_t HttpSession::take(char *into, std::size_t size)
{
    const std::size_t taken = std::min(size, m_buffer.bytes().size());
    if (taken == 0)
        return 0;
    std::memcpy(into, m_buffer.bytes().data(), taken);
    m_buffer.consume(taken);
    ensureReading();
    return taken;
}

Transport::Write HttpSession::write(const Transport::Pieces &pieces)
{
    if (m_state != State::Upgraded)
        return Transport::Write::Failed;
    const auto written = m_transport->write(shared_from_this(), pieces);
    if (written == Transport::Write::Pending)
        setDeadline(limits().write); // for each piece that the client takes
    return written;
}

void HttpSession::finish()
{
    if (m_state == State::Upgraded)
        linger();
}

} // namespace mdash
