#pragma once

#include "platform/net/addresspolicy.h"
#include "platform/net/curlurl.h"
#include "platform/net/dialogue.h"
#include "platform/net/egress.h"

#include <QPromise>
#include <QSet>

#include <curl/curl.h>

#include <array>
#include <memory>

namespace mdash {

class NameLookups;

/// Hashes of the queries to data sources whose last response was too small to be worth compressing.
using SmallResponses = QSet<std::size_t>;

/// One outgoing request under way: a curl easy handle and what its callbacks need. Lives on the egress thread.
class Transfer
{
public:
    Transfer(EgressRequest request, QPromise<Result<EgressResponse>> promise, const AddressPolicy &policy,
             const EgressOptions &options);
    Transfer(const Transfer &) = delete;
    Transfer &operator=(const Transfer &) = delete;

    /// Fails for what can be said without the network: not a URL, another scheme, a port or host that is not allowed.
    [[nodiscard]] Result<void> prepare();
    /// After prepare(). False while the target of a proxied request is being looked up; fails if the address policy refuses it.
    [[nodiscard]] Result<bool> checkTarget(NameLookups &lookups);
    [[nodiscard]] CURL *handle() const { return m_easy.get(); }
    /// After prepare(). Transfers with the same destination share the limit of connections.
    [[nodiscard]] std::string destination() const;
    /// Call when it begins to wait for a connection. applyTimeout() ends the wait.
    void beginWait() { m_wait = beginConnectionWait(m_request.waits); }
    /// Call when curl gets the transfer, so that its timeout includes the time that it has waited.
    void applyTimeout();
    /// Call when curl gets the transfer. Compressing a small response costs Prometheus more than the query does.
    void chooseEncoding(const SmallResponses &small);
    /// Call when curl is done with it.
    void recordSize(SmallResponses &small, CURLcode code) const;
    /// Never true for a streamed response, which has no total timeout.
    [[nodiscard]] bool hasTimedOut() const;
    [[nodiscard]] bool isCancelled() const;
    /// Goes on with what waits for the sink or the gate.
    void resumeIfPossible();

    /// curl has a response. If that is a redirect to follow: the next transfer, which takes over who waits. Else null.
    [[nodiscard]] std::unique_ptr<Transfer> takeRedirect();
    /// Call when curl has succeeded. True if that only opened the connection for EgressRequest::dialogue.
    [[nodiscard]] bool beginDialogue();
    [[nodiscard]] bool isInDialogue() const { return m_dialogue.has_value(); }
    /// Returns true if the transfer has finished.
    [[nodiscard]] bool continueDialogue();
    /// curl is done with it: answers whoever waits.
    void finish(CURLcode code);
    void finish(Error error);

private:
    struct FreeEasy
    {
        void operator()(CURL *easy) const { curl_easy_cleanup(easy); }
    };
    struct FreeList { void operator()(curl_slist *list) const { curl_slist_free_all(list); } };

    [[nodiscard]] Result<void> parseUrl();
    [[nodiscard]] Result<void> setProxy();
    [[nodiscard]] Result<void> setHeaders();
    [[nodiscard]] long millisecondsLeft() const;
    void setLimits();
    void setMethodAndBody();
    void setTls();
    [[nodiscard]] bool allows(const IpAddress &address, int port);
    [[nodiscard]] std::size_t takeBody(std::string_view bytes);
    [[nodiscard]] std::size_t giveBody(char *buffer, std::size_t most);
    void setGatedBody();
    [[nodiscard]] bool takeHeader(std::string_view line);
    [[nodiscard]] bool isTooLarge() const;
    void answer();
    [[nodiscard]] Error errorOf(CURLcode code) const;
    [[nodiscard]] UserText reasonOf(CURLcode code) const;
    void append(std::unique_ptr<curl_slist, FreeList> &list, const std::string &line);

    static curl_socket_t onOpenSocket(void *self, curlsocktype, curl_sockaddr *address);
    static int onBeforeRequest(void *self, char *remoteAddress, char *, int remotePort, int);
    static int onCloseSocket(void *self, curl_socket_t socket);
    static std::size_t onRead(char *buffer, std::size_t, std::size_t most, void *self);
    static std::size_t onBody(char *bytes, std::size_t, std::size_t count, void *self);
    static std::size_t onHeader(char *bytes, std::size_t, std::size_t count, void *self);

    EgressRequest m_request;
    QPromise<Result<EgressResponse>> m_promise;
    const AddressPolicy &m_policy;
    const EgressOptions &m_options;
    const std::chrono::milliseconds m_timeout;
    std::unique_ptr<CURL, FreeEasy> m_easy;
    const CurlUrl m_url;
    std::chrono::steady_clock::time_point m_endsAt; // of the whole chain of redirects
    std::shared_ptr<void> m_wait;
    int m_redirects = 0; // followed before this transfer
    std::unique_ptr<curl_slist, FreeList> m_headers;
    std::unique_ptr<curl_slist, FreeList> m_connectTo;
    std::unique_ptr<curl_slist, FreeList> m_proxyHeaders;
    std::string m_host;
    int m_port = 0;
    std::string m_proxyHost; // empty: a direct connection
    int m_peerPort = 0; // of the proxy, or else of the target
    bool m_isRefused = false; // by the address policy
    bool m_isTooLarge = false;
    Result<void> m_charged; // for the response body
    bool m_isAnswered = false;
    bool m_isPaused = false; // the sink was full
    bool m_isHeldBack = false; // the body, by the gate
    bool m_hasAnswer = false; // its head
    std::size_t m_sentBody = 0; // bytes that curl took of a body with a gate
    std::size_t m_headerBytes = 0;
    std::size_t m_bodyBytes = 0;
    std::optional<std::size_t> m_queryHash; // only for data sources
    std::optional<Dialogue> m_dialogue;
    EgressResponse m_response;
    std::array<char, CURL_ERROR_SIZE> m_detail{};
};

} // namespace mdash
