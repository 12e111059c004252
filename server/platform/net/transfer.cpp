#include "platform/net/transfer.h"

#include "base/asciitext.h"
#include "base/commontexts.h"
#include "base/failpoint.h"
#include "base/utf8.h"
#include "platform/net/awssignature.h"
#include "platform/net/curltrust.h"
#include "platform/net/namelookups.h"
#include "platform/net/redirect.h"

#include <QLoggingCategory>
#include <QRegularExpression>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <system_error>

using namespace Qt::Literals::StringLiterals;

Q_LOGGING_CATEGORY(lcNet, "mdash.net")

namespace mdash {
namespace {

constexpr std::size_t mostHeaderBytes = 256u << 10;

Error unreachable(const UserText &server)
{
    // One sentence for closed, filtered, unknown and not allowed, so that nobody can scan a network through us.
    return {ErrorCode::BadGateway, userText("net.unreachable", u"%1 could not be reached"_s, server), u"egress.unreachable"_s, {}};
}

bool hasLineBreak(std::string_view text)
{
    return text.find_first_of(std::string_view("\r\n\0", 3)) != std::string_view::npos;
}

/// Some proxies ignore spaces around a name, and treat '_' as '-'.
std::string canonicalHeaderName(std::string_view name)
{
    std::string canonical = lowered(name);
    std::erase_if(canonical, [](char c) { return c == ' ' || c == '\t'; });
    std::ranges::replace(canonical, '_', '-');
    return canonical;
}

/// As curl wants it.
Result<std::string> headerLine(const std::string &name, const std::string &value, const EgressOptions &options)
{
    if (name.empty() || hasLineBreak(name) || name.find(':') != std::string::npos || hasLineBreak(value))
        return fail(ErrorCode::InvalidInput,
                    userText("net.invalidHeader", u"header \"%1\": expected a name without ':' and a single-line value"_s, name));
    const auto isSameName = [&](const std::string &reserved) { return canonicalHeaderName(reserved) == canonicalHeaderName(name); };
    if (std::ranges::any_of(options.authProxyHeaders, isSameName))
        return fail(
            ErrorCode::InvalidInput,
            userText("net.authProxyHeader", u"header \"%1\" is reserved for [auth.proxy] and cannot be sent: remove or rename it"_s, name));
    return value.empty() ? name + ';' : name + ": " + value;
}

std::string serverCertificateOf(CURL *easy)
{
    constexpr std::string_view prefix = "Cert:";
    curl_certinfo *chain = nullptr;
    if (curl_easy_getinfo(easy, CURLINFO_CERTINFO, &chain) != CURLE_OK || chain->num_of_certs == 0)
        return {};
    for (const curl_slist *field = chain->certinfo[0]; field; field = field->next) {
        if (const std::string_view text = field->data; text.starts_with(prefix))
            return std::string(text.substr(prefix.size()));
    }
    return {};
}

/// Ignores timestamps, so that the repetitions of a query have the same hash.
std::size_t hashOfRepeatedQuery(const EgressRequest &request)
{
    constexpr std::size_t maxHashedBytes = 16u << 10;
    static const QRegularExpression timestamp(uR"(\d{10,}(?:\.\d+)?|\d{4}-\d\d-\d\d(?:[T +]|%20)(?:[\d:.]|%3A)+)"_s);
    const std::string text = request.pool + ' ' + request.url + ' ' + request.body.substr(0, maxHashedBytes);
    return qHash(QString::fromLatin1(text.data(), std::ssize(text)).remove(timestamp));
}

} // namespace

Transfer::Transfer(EgressRequest request, QPromise<Result<EgressResponse>> promise, const AddressPolicy &policy,
                   const EgressOptions &options)
    : m_request(withAwsSignature(std::move(request))), m_promise(std::move(promise)), m_policy(policy), m_options(options),
      m_timeout(m_request.timeout.value_or(options.timeout)), m_easy(curl_easy_init()), m_url(m_request.url),
      m_endsAt(std::chrono::steady_clock::now() + m_timeout)
{
}

Result<void> Transfer::prepare()
{
    if (!m_easy)
        return fail(ErrorCode::Unavailable, userText("net.outOfMemory", u"Out of memory"_s));
    if (auto done = parseUrl(); !done)
        return done;
    if (auto done = setProxy(); !done)
        return done;
    if (auto done = setHeaders(); !done)
        return done;
    setLimits();
    setMethodAndBody();
    setTls();
    return {};
}

Result<void> Transfer::parseUrl()
{
    if (hasLineBreak(m_request.url) || !m_url.isHttp())
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"url"_s, userText("integrations.invalidUrl", u"expected a URL that starts with http:// or https://"_s)));
    m_host = m_url.host();
    m_port = m_peerPort = m_url.port();
    if (!m_policy.allowsTarget(m_host, m_port)) {
        qCWarning(lcNet) << "request refused" << "host" << fromUtf8(m_host) << "port" << m_port << "reason"
                         << "not allowed";
        return tl::unexpected(unreachable(m_request.server));
    }
    curl_easy_setopt(handle(), CURLOPT_CURLU, m_url.handle());
    return {};
}

Result<void> Transfer::setProxy()
{
    constexpr int socksPort = 1080;
    const OutboundProxy &proxy = m_request.proxy ? *m_request.proxy : m_options.proxy;
    const std::string text = proxy.urlFor(m_url.scheme(), m_host, m_port);
    curl_easy_setopt(handle(), CURLOPT_PROXY, ""); // curl's own reading of the environment would undo the address check
    if (text.empty())
        return {};
    const CurlUrl url(text, CURLU_NON_SUPPORT_SCHEME);
    const bool isSocks = (url.scheme() == "socks5" || url.scheme() == "socks5h") && !url.host().empty();
    if (!url.isHttp() && !isSocks)
        return fail(
            ErrorCode::BadGateway,
            withLabel(u"proxy"_s, userText("net.invalidProxyUrl", u"expected a URL that starts with http://, https:// or socks5://"_s)));
    if (url.scheme() == "https")
        useTrustStoreForProxy(handle());
    m_proxyHost = url.host();
    m_peerPort = url.port() > 0 ? url.port() : socksPort;
    if (m_request.proxy && !m_policy.allowsTarget(m_proxyHost, m_peerPort)) // the operator's own needs no entry in the allow-list
        return tl::unexpected(unreachable(m_request.server));
    for (const auto &[name, value] : proxy.headers) {
        const auto line = headerLine(name, value, m_options);
        if (!line)
            return tl::unexpected(line.error());
        append(m_proxyHeaders, *line);
    }
    const std::string resolving = isSocks ? "socks5h" + text.substr(text.find("://")) : text; // the proxy resolves names
    curl_easy_setopt(handle(), CURLOPT_PROXY, resolving.c_str());
    curl_easy_setopt(handle(), CURLOPT_PROXYPORT, static_cast<long>(m_peerPort));
    curl_easy_setopt(handle(), CURLOPT_NOPROXY, "");
    curl_easy_setopt(handle(), CURLOPT_PROXYHEADER, m_proxyHeaders.get());
    curl_easy_setopt(handle(), CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
    return {};
}

Result<bool> Transfer::checkTarget(NameLookups &lookups)
{
    if (m_proxyHost.empty())
        return true;
    const auto addresses = lookups.addressesOf(bareHost(m_host));
    if (!addresses && !isCancelled() && std::chrono::steady_clock::now() < m_endsAt)
        return false;
    if (!addresses || !std::ranges::all_of(*addresses, [this](const IpAddress &each) { return allows(each, m_port); }))
        return tl::unexpected(unreachable(m_request.server));
    return true;
}

std::string Transfer::destination() const
{
    return m_host + ' ' + std::to_string(m_port) + ' ' + m_proxyHost + ' ' + m_request.pool;
}

void Transfer::applyTimeout()
{
    if (std::exchange(m_wait, nullptr))
        m_endsAt = std::chrono::steady_clock::now() + m_timeout;
    if (!m_request.sink)
        curl_easy_setopt(handle(), CURLOPT_TIMEOUT_MS, millisecondsLeft());
}

void Transfer::chooseEncoding(const SmallResponses &small)
{
    if (!m_request.pool.empty())
        m_queryHash = hashOfRepeatedQuery(m_request);
    curl_easy_setopt(handle(), CURLOPT_ACCEPT_ENCODING, m_queryHash && small.contains(*m_queryHash) ? "identity" : "");
}

void Transfer::recordSize(SmallResponses &small, CURLcode code) const
{
    constexpr std::size_t maxSmallBytes = 16u << 10;
    constexpr qsizetype maxQueries = 250'000;
    if (!m_queryHash)
        return;
    if (small.size() >= maxQueries)
        small.clear();
    if (code == CURLE_OK && m_bodyBytes <= maxSmallBytes)
        small.insert(*m_queryHash);
    else
        small.remove(*m_queryHash);
}

bool Transfer::hasTimedOut() const
{
    return !m_request.sink && !m_wait && std::chrono::steady_clock::now() >= m_endsAt;
}

/// At least 1, since 0 means no limit to curl.
long Transfer::millisecondsLeft() const
{
    return std::max<long>(1, std::chrono::ceil<std::chrono::milliseconds>(m_endsAt - std::chrono::steady_clock::now()).count());
}

std::unique_ptr<Transfer> Transfer::takeRedirect()
{
    constexpr int mostRedirects = 10;
    long status = 0;
    char *location = nullptr;
    curl_easy_getinfo(handle(), CURLINFO_RESPONSE_CODE, &status);
    curl_easy_getinfo(handle(), CURLINFO_REDIRECT_URL, &location);
    if (!location || m_redirects == mostRedirects)
        return nullptr;
    auto request = redirectedRequest(m_request, static_cast<int>(status), location);
    // A GET after a body that never left would report a success for something that nobody has got.
    if (!request || (m_request.gate && !request->gate && m_sentBody < m_request.body.size()))
        return nullptr;
    auto next = std::make_unique<Transfer>(*std::move(request), std::move(m_promise), m_policy, m_options);
    next->m_endsAt = m_endsAt;
    next->m_redirects = m_redirects + 1;
    return next;
}

void Transfer::append(std::unique_ptr<curl_slist, FreeList> &list, const std::string &line)
{
    if (curl_slist *longer = curl_slist_append(list.get(), line.c_str())) {
        (void)list.release();
        list.reset(longer);
    }
}

Result<void> Transfer::setHeaders()
{
    bool hasContentType = false;
    for (const auto &[name, value] : m_request.headers) {
        const auto line = headerLine(name, value, m_options);
        if (!line)
            return tl::unexpected(line.error());
        append(m_headers, *line);
        hasContentType = hasContentType || lowered(name) == "content-type";
    }
    if (!hasContentType)
        append(m_headers, "Content-Type:"); // else curl says that every body is a form
    append(m_headers, "Expect:");           // else a large body waits for a "continue" that few servers send
    if (!m_request.tlsServerName.empty())
        append(m_headers, "Host: " + m_host + ':' + std::to_string(m_port));
    return {};
}

void Transfer::setLimits()
{
    CURL *easy = handle();
    const auto timeout = static_cast<long>(m_timeout.count());
    curl_easy_setopt(easy, CURLOPT_PRIVATE, this);
    curl_easy_setopt(easy, CURLOPT_ERRORBUFFER, m_detail.data());
    curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "http,https");
    curl_easy_setopt(easy, CURLOPT_FOLLOWLOCATION, 0L);
    curl_easy_setopt(easy, CURLOPT_HTTP_VERSION, CURL_HTTP_VERSION_1_1);
    if (m_request.sink) { // a slow reader is no fault of the source: curl does not count while it is paused
        curl_easy_setopt(easy, CURLOPT_LOW_SPEED_LIMIT, 1L);
        curl_easy_setopt(easy, CURLOPT_LOW_SPEED_TIME, std::max(1L, timeout / 1000));
    }
    curl_easy_setopt(easy, CURLOPT_MAXFILESIZE_LARGE, static_cast<curl_off_t>(m_request.keepsBeginning ? 0 : m_request.maxBody));
    curl_easy_setopt(easy, CURLOPT_CONNECTTIMEOUT_MS, std::min(timeout, static_cast<long>(m_request.connectTimeout.count())));
    curl_easy_setopt(easy, CURLOPT_USERAGENT, m_options.userAgent.c_str());
    curl_easy_setopt(easy, CURLOPT_OPENSOCKETFUNCTION, &Transfer::onOpenSocket);
    curl_easy_setopt(easy, CURLOPT_OPENSOCKETDATA, this);
    curl_easy_setopt(easy, CURLOPT_PREREQFUNCTION, &Transfer::onBeforeRequest);
    curl_easy_setopt(easy, CURLOPT_PREREQDATA, this);
    curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, &Transfer::onBody);
    curl_easy_setopt(easy, CURLOPT_WRITEDATA, this);
    curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, &Transfer::onHeader);
    curl_easy_setopt(easy, CURLOPT_HEADERDATA, this);
    curl_easy_setopt(easy, CURLOPT_HTTPHEADER, m_headers.get());
    if (!m_request.basicUser.empty()) {
        curl_easy_setopt(easy, CURLOPT_HTTPAUTH, CURLAUTH_BASIC);
        curl_easy_setopt(easy, CURLOPT_USERNAME, m_request.basicUser.c_str());
        curl_easy_setopt(easy, CURLOPT_PASSWORD, m_request.basicPassword.reveal().constData());
    }
}

void Transfer::setMethodAndBody()
{
    CURL *easy = handle();
    const std::string &method = m_request.method;
    if (m_request.dialogue)
        curl_easy_setopt(easy, CURLOPT_SSL_ENABLE_ALPN, 0L);
    if (m_request.connectsOnly || m_request.dialogue) {
        curl_easy_setopt(easy, CURLOPT_CONNECT_ONLY, 1L);
        curl_easy_setopt(easy, CURLOPT_FRESH_CONNECT, 1L);
        curl_easy_setopt(easy, CURLOPT_FORBID_REUSE, m_request.connectsOnly ? 1L : 0L);
        return;
    }
    if (method == "HEAD") {
        curl_easy_setopt(easy, CURLOPT_NOBODY, 1L);
        return;
    }
    if (m_request.gate) {
        setGatedBody();
    } else if (method == "POST" || !m_request.body.empty()) {
        curl_easy_setopt(easy, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(m_request.body.size()));
        curl_easy_setopt(easy, CURLOPT_POSTFIELDS, m_request.body.data());
    }
    if (method != "POST")
        curl_easy_setopt(easy, CURLOPT_CUSTOMREQUEST, method.c_str());
}

void Transfer::setGatedBody()
{
    CURL *easy = handle();
    curl_easy_setopt(easy, CURLOPT_POST, 1L);
    curl_easy_setopt(easy, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(m_request.body.size()));
    curl_easy_setopt(easy, CURLOPT_READFUNCTION, &Transfer::onRead);
    curl_easy_setopt(easy, CURLOPT_READDATA, this);
    curl_easy_setopt(easy, CURLOPT_FRESH_CONNECT, 1L); // curl repeats a request by itself when a connection that it reused has died
    curl_easy_setopt(easy, CURLOPT_FORBID_REUSE, 1L);
    curl_easy_setopt(easy, CURLOPT_CLOSESOCKETFUNCTION, &Transfer::onCloseSocket);
    curl_easy_setopt(easy, CURLOPT_CLOSESOCKETDATA, this);
}

void Transfer::setTls()
{
    CURL *easy = handle();
    const auto blob = [&](CURLoption option, const Secret &pem) {
        if (pem.isEmpty())
            return;
        curl_blob bytes{const_cast<char *>(pem.reveal().constData()), static_cast<std::size_t>(pem.reveal().size()),
                        CURL_BLOB_COPY};
        curl_easy_setopt(easy, option, &bytes);
    };
    if (m_url.scheme() == "https" && m_request.tlsCaCert.isEmpty() && !m_request.tlsSkipVerify)
        useTrustStore(easy);
    blob(CURLOPT_CAINFO_BLOB, m_request.tlsCaCert);
    blob(CURLOPT_SSLCERT_BLOB, m_request.tlsClientCert);
    blob(CURLOPT_SSLKEY_BLOB, m_request.tlsClientKey);
    if (m_request.inspectsConnection) {
        for (const CURLoption option : {CURLOPT_CERTINFO, CURLOPT_FRESH_CONNECT, CURLOPT_FORBID_REUSE})
            curl_easy_setopt(easy, option, 1L);
        curl_easy_setopt(easy, CURLOPT_SSL_SESSIONID_CACHE, 0L); // a resumed session has no certificate
    }
    if (m_request.tlsSkipVerify) {
        curl_easy_setopt(easy, CURLOPT_SSL_VERIFYPEER, 0L);
        curl_easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, 0L);
    }
    if (!m_request.tlsServerName.empty()) {
        // The certificate is checked against the URL's host: let that be the wanted name, and connect to the real one.
        curl_url_set(m_url.handle(), CURLUPART_HOST, m_request.tlsServerName.c_str(), 0);
        append(m_connectTo, "::" + m_host + ':' + std::to_string(m_port));
        curl_easy_setopt(easy, CURLOPT_CONNECT_TO, m_connectTo.get());
        curl_easy_setopt(easy, CURLOPT_CURLU, m_url.handle());
    }
}

bool Transfer::allows(const IpAddress &address, int port)
{
    if (m_policy.allowsAddress(address, port))
        return true;
    m_isRefused = true;
    qCWarning(lcNet) << "request refused" << "host" << fromUtf8(m_host) << "port" << port << "reason"
                     << "address not allowed";
    return false;
}

curl_socket_t Transfer::onOpenSocket(void *self, curlsocktype, curl_sockaddr *address)
{
    auto &transfer = *static_cast<Transfer *>(self);
    const auto ip = IpAddress::from(address->addr);
    if (!ip || !transfer.allows(*ip, transfer.m_peerPort))
        return CURL_SOCKET_BAD;
    const curl_socket_t opened = socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
    if (opened != CURL_SOCKET_BAD && transfer.m_request.gate) {
        const auto patience = static_cast<unsigned>(transfer.m_timeout.count());
        setsockopt(opened, IPPROTO_TCP, TCP_USER_TIMEOUT, &patience, sizeof patience);
    }
    return opened;
}

/// Of a request with a gate. Without an answer nobody waits for it any more: what the kernel still holds must not arrive later.
int Transfer::onCloseSocket(void *self, curl_socket_t socket)
{
    if (!static_cast<Transfer *>(self)->m_hasAnswer) {
        const linger atOnce{.l_onoff = 1, .l_linger = 0};
        setsockopt(socket, SOL_SOCKET, SO_LINGER, &atOnce, sizeof atOnce);
    }
    return close(socket);
}

std::size_t Transfer::onRead(char *buffer, std::size_t, std::size_t most, void *self)
{
    return static_cast<Transfer *>(self)->giveBody(buffer, most);
}

/// As curl wants it: how many bytes there are, that it shall wait, or that the transfer ends.
std::size_t Transfer::giveBody(char *buffer, std::size_t most)
{
    BodyGate &gate = *m_request.gate;
    if (!gate.isOpen() && !gate.isRejected()) {
        m_isHeldBack = true;
        gate.arrive();
        return CURL_READFUNC_PAUSE;
    }
    if (gate.isRejected())
        return CURL_READFUNC_ABORT;
    if (failPointsAreOn) { // sent in halves, so that there is a place between them
        const std::size_t half = m_request.body.size() / 2;
        if (m_sentBody == half)
            static_cast<void>(failPoint(FailPoint::NotifyHalfBody));
        else if (m_sentBody < half)
            most = std::min(most, half - m_sentBody);
    }
    if (m_sentBody < m_request.body.size() && !gate.mayWrite())
        return CURL_READFUNC_ABORT;
    const std::size_t count = m_request.body.copy(buffer, most, m_sentBody);
    m_sentBody += count;
    return count;
}

int Transfer::onBeforeRequest(void *self, char *remoteAddress, char *, int remotePort, int)
{
    // A reused connection was opened for another request.
    const auto ip = IpAddress::parse(remoteAddress);
    return ip && static_cast<Transfer *>(self)->allows(*ip, remotePort) ? CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT;
}

std::size_t Transfer::onBody(char *bytes, std::size_t, std::size_t count, void *self)
{
    return static_cast<Transfer *>(self)->takeBody({bytes, count});
}

std::size_t Transfer::onHeader(char *bytes, std::size_t, std::size_t count, void *self)
{
    return static_cast<Transfer *>(self)->takeHeader({bytes, count}) ? count : 0;
}

/// Of the unpacked bytes: ordinary answers of proxies shrink a thousand times and more, so their ratio tells nothing.
bool Transfer::isTooLarge() const
{
    return m_bodyBytes > m_request.maxBody;
}

/// As curl wants it: how many bytes were taken, 0 to end the transfer, or that it shall wait.
std::size_t Transfer::takeBody(std::string_view bytes)
{
    if (m_request.sink && m_request.sink->isFull()) {
        m_isPaused = true;
        return CURL_WRITEFUNC_PAUSE;
    }
    m_bodyBytes += bytes.size();
    m_isTooLarge = isTooLarge();
    if (m_isTooLarge || !(m_charged = m_request.memory.add(bytes.size())))
        return 0;
    if (m_request.sink)
        m_request.sink->write(bytes);
    else
        m_response.body.append(bytes);
    return bytes.size();
}

void Transfer::resumeIfPossible()
{
    if (failPointsAreOn && m_request.gate && !m_hasAnswer && m_sentBody == m_request.body.size())
        static_cast<void>(failPoint(FailPoint::NotifyBodySent));
    if (m_isHeldBack && (m_request.gate->isOpen() || m_request.gate->isRejected())) {
        m_isHeldBack = false;
        curl_easy_pause(handle(), CURLPAUSE_CONT); // calls giveBody()
    }
    if (!m_isPaused || m_request.sink->isFull())
        return;
    m_isPaused = false;
    curl_easy_pause(handle(), CURLPAUSE_CONT); // may call takeBody()
}

bool Transfer::isCancelled() const
{
    return m_promise.isCanceled() || (m_request.isUnwanted && *m_request.isUnwanted)
        || (m_request.sink && m_request.sink->isUnwanted());
}

bool Transfer::takeHeader(std::string_view line)
{
    m_headerBytes += line.size();
    if (m_headerBytes > mostHeaderBytes)
        return false;
    if (line.starts_with("HTTP/")) { // also after an interim answer
        m_response.headers.clear();
        return true;
    }
    long status = 0;
    curl_easy_getinfo(handle(), CURLINFO_RESPONSE_CODE, &status);
    const bool isEnd = line == "\r\n" || line == "\n";
    m_hasAnswer |= isEnd && status >= 200;
    if (isEnd && status >= 200 && m_request.sink)
        answer();
    const auto colon = line.find(':');
    if (colon == std::string_view::npos)
        return true;
    std::string name = lowered(trimmed(line.substr(0, colon)));
    if (name == "content-length" && m_request.sink && !m_request.keepsBeginning) { // newer libcurl checks it too late for a stream
        m_isTooLarge = QByteArrayView(trimmed(line.substr(colon + 1))).toULongLong() > m_request.maxBody;
        return !m_isTooLarge;
    }
    if (name != "content-encoding" && name != "content-length" && name != "transfer-encoding") // the body is unpacked
        m_response.headers.emplace_back(std::move(name), trimmed(line.substr(colon + 1)));
    return true;
}

Error Transfer::errorOf(CURLcode code) const
{
    curl_off_t connected = 0;
    curl_easy_getinfo(handle(), CURLINFO_PRETRANSFER_TIME_T, &connected);
    switch (code) {
    case CURLE_OPERATION_TIMEDOUT:
        if (connected > 0 || m_dialogue)
            return {ErrorCode::Timeout,
                    userText("net.timeout", u"%1 did not respond within %2 s"_s, m_request.server,
                             static_cast<double>(m_timeout.count()) / 1000),
                    u"egress.timeout"_s,
                    {}};
        return unreachable(m_request.server);
    case CURLE_FILESIZE_EXCEEDED:
    case CURLE_WRITE_ERROR:
        if (!m_charged)
            return m_charged.error();
        if (m_isTooLarge || code == CURLE_FILESIZE_EXCEEDED)
            return {ErrorCode::TooLarge,
                    userText("queries.responseTooLarge", u"The response exceeds the limit of %1 MiB"_s, m_request.maxBody >> 20),
                    u"egress.tooLarge"_s,
                    {}};
        return {ErrorCode::BadGateway,
                userText("net.invalidResponse", u"%1 returned an invalid HTTP response"_s, m_request.server),
                u"egress.badAnswer"_s,
                {}};
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CACERT_BADFILE:
    case CURLE_SSL_CERTPROBLEM:
        return {ErrorCode::BadGateway,
                userText("net.tlsFailed", u"TLS certificate error: check the CA certificate, server name, client certificate and key"_s),
                u"egress.certificate"_s,
                {}};
    case CURLE_BAD_CONTENT_ENCODING:
    case CURLE_WEIRD_SERVER_REPLY:
    case CURLE_PARTIAL_FILE:
    case CURLE_GOT_NOTHING:
    case CURLE_RECV_ERROR:
        return {ErrorCode::BadGateway,
                userText("net.connectionClosed", u"%1 closed the connection or returned an invalid HTTP response"_s, m_request.server),
                u"egress.badAnswer"_s,
                {}};
    default:
        return unreachable(m_request.server);
    }
}

/// Empty where the error says it all, and after a refusal by the address policy.
UserText Transfer::reasonOf(CURLcode code) const
{
    if (m_isRefused || m_isTooLarge || code == CURLE_FILESIZE_EXCEEDED || code == CURLE_ABORTED_BY_CALLBACK)
        return {};
    const QString address = fromUtf8(m_host + ':' + std::to_string(m_port));
    const UserText place =
        m_proxyHost.empty() ? UserText(address) : userText("net.viaProxy", u"%1 via proxy %2:%3"_s, address, m_proxyHost, m_peerPort);
    const QString words = QString::fromUtf8(m_detail[0] ? m_detail.data() : curl_easy_strerror(code));
    long osError = 0;
    curl_easy_getinfo(handle(), CURLINFO_OS_ERRNO, &osError);
    switch (code) {
    case CURLE_COULDNT_RESOLVE_HOST: return withLabel(place, userText("net.unknownHost", u"unknown host"_s));
    case CURLE_COULDNT_RESOLVE_PROXY: return withLabel(place, userText("net.unknownProxyHost", u"unknown proxy host"_s));
    case CURLE_OPERATION_TIMEDOUT: return place + u": timeout"_s;
    case CURLE_COULDNT_CONNECT:
        return place + u": "_s + (osError == 0 ? words : fromUtf8(std::generic_category().message(static_cast<int>(osError))).toLower());
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CACERT_BADFILE:
    case CURLE_SSL_CERTPROBLEM: return place + u": TLS: "_s + words;
    default: return place + u": "_s + words;
    }
}

/// Once; what comes after it is only the sink's business.
void Transfer::answer()
{
    if (std::exchange(m_isAnswered, true))
        return;
    long status = 0;
    curl_easy_getinfo(handle(), CURLINFO_RESPONSE_CODE, &status);
    m_response.status = m_dialogue ? 200 : static_cast<int>(status);
    m_response.memory = m_request.memory;
    if (m_request.inspectsConnection)
        m_response.certificate = serverCertificateOf(handle());
    m_promise.addResult(Result<EgressResponse>(std::move(m_response)));
    m_promise.finish();
}

bool Transfer::beginDialogue()
{
    if (m_request.dialogue && !m_request.connectsOnly)
        m_dialogue.emplace(handle(), m_request);
    return isInDialogue();
}

bool Transfer::continueDialogue()
{
    const CURLcode code = m_dialogue->proceed();
    if (code == CURLE_AGAIN && !hasTimedOut())
        return false;
    m_response.body = m_dialogue->received();
    finish(code == CURLE_AGAIN ? CURLE_OPERATION_TIMEDOUT : code);
    return true;
}

void Transfer::finish(CURLcode code)
{
    m_response.isCut = m_isTooLarge && m_request.keepsBeginning;
    if (code == CURLE_OK || m_response.isCut) {
        answer();
        if (m_request.sink)
            m_request.sink->finish(true);
        return;
    }
    if (m_request.logsFailure)
        qCWarning(lcNet) << "request failed" << "host" << fromUtf8(m_host) << "port" << m_port << "reason"
                         << (m_detail[0] ? m_detail.data() : curl_easy_strerror(code));
    Error error = errorOf(code);
    error.reason = reasonOf(code);
    finish(std::move(error));
}

void Transfer::finish(Error error)
{
    if (m_dialogue)
        m_dialogue->abort();
    if (m_request.sink)
        m_request.sink->finish(false);
    if (m_isAnswered)
        return;
    if (!m_promise.isCanceled())
        m_promise.addResult(Result<EgressResponse>(tl::unexpected(std::move(error))));
    m_promise.finish();
}

} // namespace mdash
