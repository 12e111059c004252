#include "platform/storage/writemonitor.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

namespace mdash {

std::shared_ptr<void> WriteMonitor::watch(int socket, std::chrono::seconds limit)
{
    const int own = socket < 0 ? -1 : ::fcntl(socket, F_DUPFD_CLOEXEC, 0);
    const std::lock_guard adding(m_mutex);
    const auto pending = m_pending.insert(m_pending.end(), {own, limit});
    return {this, [this, pending](void *) {
                const std::lock_guard removing(m_mutex);
                if (pending->socket >= 0)
                    ::close(pending->socket);
                m_pending.erase(pending);
            }};
}

void WriteMonitor::tick()
{
    const std::lock_guard lock(m_mutex);
    if (m_fullFor.count() > 0)
        --m_fullFor;
    bool isOverdue = false;
    for (Pending &pending : m_pending)
        isOverdue = (--pending.left).count() < 0 || isOverdue;
    if (!isOverdue)
        return;
    m_isStalled = true;
    for (const Pending &pending : m_pending) {
        if (pending.socket >= 0)
            ::shutdown(pending.socket, SHUT_RDWR);
    }
}

void WriteMonitor::recordFull()
{
    const std::lock_guard lock(m_mutex);
    m_fullFor = std::chrono::seconds(7); // longer than the heartbeat interval
}

void WriteMonitor::recordStored()
{
    const std::lock_guard lock(m_mutex);
    m_isStalled = false;
}

WriteMonitor::State WriteMonitor::state() const
{
    if (m_isReadOnly)
        return State::ReadOnly;
    const std::lock_guard lock(m_mutex);
    if (m_isStalled)
        return State::Stalled;
    return m_fullFor.count() > 0 ? State::Full : State::Ok;
}

} // namespace mdash
