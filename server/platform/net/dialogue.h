#pragma once

#include "platform/net/egress.h"

#include <curl/curl.h>

namespace mdash {

/// Runs EgressRequest::dialogue on a connection that curl has opened. Never blocks.
class Dialogue
{
public:
    /// Both must outlive this object.
    Dialogue(CURL *connected, const EgressRequest &request) : m_easy(connected), m_request(request) {}

    /// Returns CURLE_AGAIN until the dialogue has ended.
    [[nodiscard]] CURLcode proceed();
    /// Keeps the kernel from sending what it still holds after the connection is closed.
    void abort();
    [[nodiscard]] const std::string &received() const { return m_received; }

private:
    [[nodiscard]] CURLcode receive();
    [[nodiscard]] CURLcode send(std::string_view bytes, std::size_t &sent);
    [[nodiscard]] CURLcode sendReplies();

    CURL *m_easy;
    const EgressRequest &m_request;
    DialogueState m_state;
    std::string m_received;
    std::size_t m_openingSent = 0, m_repliesSent = 0;
};

} // namespace mdash
