#pragma once

#include "platform/cluster/repeatingthread.h"

#include <QByteArray>

#include <optional>

namespace mdash {

/// Under systemd, switches its watchdog on for this object's lifetime, and feeds it while the node is alive. The unit sets no WatchdogSec,
/// because it may start an older program, and a rolling restart may execute one.
class Watchdog
{
public:
    /// @p isAlive is called on another thread.
    explicit Watchdog(std::function<bool()> isAlive);
    ~Watchdog();

    /// Call once the settings are valid and the port is bound. The shipped unit waits for a file, because with Type=notify an older program
    /// would never count as started.
    void announceStart() const;

private:
    void notify(const QByteArray &message) const;

    const QByteArray m_socket = qgetenv("NOTIFY_SOCKET");
    int m_descriptor = -1;
    std::optional<RepeatingThread> m_thread;
};

} // namespace mdash
