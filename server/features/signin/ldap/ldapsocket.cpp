#include "features/signin/ldap/ldapsocket.h"

#include "base/commontexts.h"
#include "base/duration.h"
#include "base/try.h"

#include <QScopeGuard>

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <unistd.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void LdapSocket::close()
{
    SSL_free(std::exchange(m_tls, nullptr));
    if (m_descriptor >= 0)
        ::close(std::exchange(m_descriptor, -1));
}

void LdapSocket::beginOperation()
{
    m_deadline.setRemainingTime(m_timeout);
    m_received = 0;
}

Result<void> LdapSocket::connect(const QString &host, int port)
{
    beginOperation();
    TRY(checkDeadline());
    const addrinfo hints{.ai_socktype = SOCK_STREAM};
    addrinfo *addresses = nullptr;
    if (const int code = getaddrinfo(host.toUtf8().constData(), QByteArray::number(port).constData(), &hints, &addresses))
        return fail(ErrorCode::BadGateway, QString::fromUtf8(gai_strerror(code)));
    const auto release = qScopeGuard([&] { freeaddrinfo(addresses); });
    int remaining = 0;
    for (const addrinfo *address = addresses; address; address = address->ai_next)
        ++remaining;
    const QDeadlineTimer overall(m_timeout);
    for (const addrinfo *address = addresses;; address = address->ai_next) {
        m_deadline.setRemainingTime(overall.remainingTime() / remaining); // an address that hangs leaves time for the others
        if (auto connected = connectTo(*address); connected || --remaining == 0)
            return connected;
    }
}

Result<void> LdapSocket::connectTo(const addrinfo &address)
{
    close();
    m_descriptor = ::socket(address.ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (m_descriptor < 0 || (::connect(m_descriptor, address.ai_addr, address.ai_addrlen) != 0 && errno != EINPROGRESS))
        return fail(ErrorCode::BadGateway, failureReason(errno));
    TRY(waitFor(POLLOUT));
    int error = 0;
    socklen_t size = sizeof error;
    getsockopt(m_descriptor, SOL_SOCKET, SO_ERROR, &error, &size);
    if (error != 0)
        return fail(ErrorCode::BadGateway, failureReason(error));
    const int enabled = 1;
    setsockopt(m_descriptor, IPPROTO_TCP, TCP_NODELAY, &enabled, sizeof enabled);
    return {};
}

Result<void> LdapSocket::encrypt(const QString &host, const LdapTls &settings)
{
    const auto context = settings.createContext();
    if (!context)
        return fail(ErrorCode::BadGateway, context.error().detail);
    QByteArray name = (host.endsWith(u'.') ? host.chopped(1) : host).toUtf8();
    m_tls = SSL_new(context->get());
    const bool isPrepared = m_tls && SSL_set_fd(m_tls, m_descriptor) == 1 &&
                            (X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(m_tls), name.constData()) == 1 ||
                             (SSL_set1_host(m_tls, name.constData()) == 1 && SSL_set_tlsext_host_name(m_tls, name.data()) == 1));
    if (!isPrepared)
        return fail(ErrorCode::BadGateway, failureReason(EINVAL));
    beginOperation();
    TRY(complete(POLLIN, [&] { return SSL_connect(m_tls); }));
    return {};
}

Result<int> LdapSocket::read(void *data, int size)
{
    const int count = TRY(complete(POLLIN, [&] { return m_tls ? SSL_read(m_tls, data, size) : ::recv(m_descriptor, data, size, 0); }));
    m_received += count;
    if (m_received > maxResponseMebibytes << 20)
        return fail(ErrorCode::BadGateway,
                    userText("ldap.responseTooLarge", u"the response is larger than %1 MiB"_s, maxResponseMebibytes));
    return count;
}

Result<int> LdapSocket::write(const void *data, int size)
{
    return complete(POLLOUT, [&] { return m_tls ? SSL_write(m_tls, data, size) : ::send(m_descriptor, data, size, MSG_NOSIGNAL); });
}

Result<int> LdapSocket::complete(short events, const std::function<qint64()> &attempt)
{
    const auto clearErrors = qScopeGuard([] { ERR_clear_error(); });
    for (;;) {
        TRY(checkDeadline());
        ERR_clear_error();
        errno = 0;
        const int count = static_cast<int>(attempt()), error = errno;
        if (count > 0)
            return count;
        const int state = m_tls ? SSL_get_error(m_tls, count) : SSL_ERROR_NONE;
        if (state == SSL_ERROR_WANT_READ || state == SSL_ERROR_WANT_WRITE)
            events = state == SSL_ERROR_WANT_READ ? POLLIN : POLLOUT;
        else if (m_tls || (error != EAGAIN && error != EINTR))
            return fail(ErrorCode::BadGateway, failureReason(error));
        TRY(waitFor(events));
    }
}

Result<void> LdapSocket::checkDeadline() const
{
    if (m_isCancelled)
        return fail(ErrorCode::BadGateway, qt_error_string(ECANCELED));
    if (m_deadline.hasExpired())
        return fail(ErrorCode::BadGateway, userText("ldap.timeout", u"the server did not respond within %1"_s, formatDuration(m_timeout)));
    return {};
}

Result<void> LdapSocket::waitFor(short events) const
{
    constexpr int cancelCheckMillis = 100;
    pollfd watched{m_descriptor, events, 0};
    while (::poll(&watched, 1, cancelCheckMillis) <= 0)
        TRY(checkDeadline());
    return {};
}

UserText LdapSocket::failureReason(int systemError) const
{
    if (m_tls && SSL_get_verify_mode(m_tls) != SSL_VERIFY_NONE && SSL_get_verify_result(m_tls) != X509_V_OK)
        return userText("ldap.untrustedCertificate", u"the server's certificate was rejected (%1). Check host and root_ca_cert"_s,
                        std::string_view(X509_verify_cert_error_string(SSL_get_verify_result(m_tls))));
    if (const char *reason = m_tls ? ERR_reason_error_string(ERR_get_error()) : nullptr)
        return withLabel(u"TLS"_s, QString::fromUtf8(reason));
    return systemError != 0 ? UserText(qt_error_string(systemError)) : userText("ldap.closed", u"the server closed the connection"_s);
}

} // namespace mdash
