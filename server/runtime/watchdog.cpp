#include "runtime/watchdog.h"

#include <QFile>

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace mdash {

Watchdog::Watchdog(std::function<bool()> isAlive)
{
    if (m_socket.isEmpty())
        return;
    m_descriptor = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    // An operator's own WatchdogSec stays in force.
    const QByteArray ofUnit = qgetenv("WATCHDOG_USEC");
    if (ofUnit.isEmpty())
        notify("WATCHDOG_USEC=30000000");
    const auto feed = [this, isAlive = std::move(isAlive)] {
        if (isAlive())
            notify("WATCHDOG=1");
    };
    m_thread.emplace(std::chrono::seconds(1), feed, [this, ofUnit] { notify("WATCHDOG_USEC=" + (ofUnit.isEmpty() ? "0" : ofUnit)); });
}

Watchdog::~Watchdog()
{
    m_thread.reset();
    if (m_descriptor >= 0)
        close(m_descriptor);
}

void Watchdog::announceStart() const
{
    if (const QString file = qEnvironmentVariable("METRICS_DASHBOARD_STARTED_FILE"); !file.isEmpty())
        static_cast<void>(QFile(file).open(QIODevice::WriteOnly)); // otherwise the unit only waits longer
    if (m_descriptor >= 0)
        notify("READY=1");
}

/// The protocol of sd_notify(3).
void Watchdog::notify(const QByteArray &message) const
{
    sockaddr_un address{.sun_family = AF_UNIX};
    const std::size_t length = m_socket.toStdString().copy(address.sun_path, sizeof address.sun_path);
    if (m_socket.startsWith('@'))
        address.sun_path[0] = '\0';
    sendto(m_descriptor, message.constData(), static_cast<std::size_t>(message.size()), MSG_NOSIGNAL,
           reinterpret_cast<sockaddr *>(&address), static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + length));
}

} // namespace mdash
