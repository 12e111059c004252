#include "platform/net/dialogue.h"

#include <array>
#include <sys/socket.h>

namespace mdash {

CURLcode Dialogue::proceed()
{
    if (const CURLcode opened = send(m_request.body, m_openingSent); opened != CURLE_OK)
        return opened;
    if (const CURLcode ended = receive(); ended != CURLE_AGAIN)
        return ended;
    const CURLcode sent = sendReplies();
    return m_state.isOver ? CURLE_OK : sent == CURLE_OK ? CURLE_AGAIN : sent;
}

/// CURLE_OK if the server has closed the connection.
CURLcode Dialogue::receive()
{
    for (std::array<char, 4'096> buffer{}; m_received.size() <= m_request.maxBody;) {
        std::size_t count = 0;
        const CURLcode code = curl_easy_recv(m_easy, buffer.data(), buffer.size(), &count);
        if (code != CURLE_OK || count == 0)
            return code == CURLE_AGAIN ? code : CURLE_OK;
        m_state = m_request.dialogue(m_received.append(buffer.data(), count));
    }
    return CURLE_WEIRD_SERVER_REPLY;
}

CURLcode Dialogue::send(std::string_view bytes, std::size_t &sent)
{
    CURLcode code = CURLE_OK;
    for (std::size_t count = 0; code == CURLE_OK && sent < bytes.size(); sent += std::exchange(count, 0))
        code = curl_easy_send(m_easy, bytes.data() + sent, bytes.size() - sent, &count);
    return code;
}

CURLcode Dialogue::sendReplies()
{
    if (BodyGate *gate = m_request.gate.get(); gate && m_repliesSent < m_state.replies.size()) {
        gate->arrive();
        if (!gate->isOpen())
            return gate->isRejected() ? CURLE_ABORTED_BY_CALLBACK : CURLE_AGAIN;
        if (!gate->mayWrite())
            return CURLE_ABORTED_BY_CALLBACK;
    }
    return send(m_state.replies, m_repliesSent);
}

void Dialogue::abort()
{
    const linger atOnce{.l_onoff = 1, .l_linger = 0};
    if (curl_socket_t socket = CURL_SOCKET_BAD;
        curl_easy_getinfo(m_easy, CURLINFO_ACTIVESOCKET, &socket) == CURLE_OK && socket != CURL_SOCKET_BAD)
        setsockopt(socket, SOL_SOCKET, SO_LINGER, &atOnce, sizeof atOnce);
}

} // namespace mdash
