#pragma once

#include "base/clock.h"
#include "features/signin/settings/ldaptls.h"

#include <QDeadlineTimer>

#include <atomic>

struct addrinfo;
struct ssl_st;

namespace mdash {

/// A blocking connection with optional TLS, on which every wait has a deadline. It replaces the transport of libldap, which takes TLS
/// options from the machine's ldap.conf, and whose waits cannot be cancelled. Errors are BadGateway.
class LdapSocket
{
public:
    LdapSocket(Millis timeout, const std::atomic<bool> &isCancelled) : m_timeout(timeout), m_isCancelled(isCancelled) {}
    ~LdapSocket() { close(); }
    Q_DISABLE_COPY_MOVE(LdapSocket)

    Result<void> connect(const QString &host, int port);
    Result<void> encrypt(const QString &host, const LdapTls &settings);
    /// Restarts the timeout, and the limit on received data.
    void beginOperation();
    // Both transfer at least one byte.
    Result<int> read(void *data, int size);
    Result<int> write(const void *data, int size);

    [[nodiscard]] int descriptor() const { return m_descriptor; }

    static constexpr int maxResponseMebibytes = 16;

private:
    Result<void> connectTo(const addrinfo &address);
    Result<void> checkDeadline() const;
    Result<void> waitFor(short events) const;
    /// Repeats @p attempt while it would block. Without TLS, it then waits for @p events.
    Result<int> complete(short events, const std::function<qint64()> &attempt);
    [[nodiscard]] UserText failureReason(int systemError) const;
    void close();

    const Millis m_timeout;
    const std::atomic<bool> &m_isCancelled;
    QDeadlineTimer m_deadline;
    int m_descriptor = -1, m_received = 0;
    ssl_st *m_tls = nullptr;
};

} // namespace mdash
