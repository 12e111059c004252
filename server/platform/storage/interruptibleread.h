#pragma once

#include <QtGlobal>

namespace mdash {

/// While it exists, the driver gives up this thread's statement once the thread's Computation has reached a limit or is unwanted. Only for
/// a SELECT outside a transaction.
class InterruptibleRead
{
public:
    explicit InterruptibleRead(bool isAllowed);
    ~InterruptibleRead();
    Q_DISABLE_COPY_MOVE(InterruptibleRead)

    /// For the drivers. Does not throw, so a C library may call it.
    [[nodiscard]] static bool shouldGiveUp();
    [[nodiscard]] bool wasGivenUp() const { return m_wasGivenUp; }

private:
    InterruptibleRead *const m_outer;
    bool m_wasGivenUp = false;
};

/// As poll(), for a database server's socket. @p timeoutMs is negative for none. Giving up an InterruptibleRead is like a timeout.
[[nodiscard]] int awaitDatabaseSocket(int socket, short events, int timeoutMs);

} // namespace mdash
