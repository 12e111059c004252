#include "features/outage/mode/databasewatch.h"

#include "features/outage/copy/diskprobe.h"
#include "platform/storage/databasegate.h"

using namespace std::chrono_literals;

namespace mdash {

void DatabaseWatch::update(bool isFullElsewhere)
{
    const Millis now = m_node.boot.now();
    m_access = m_host.access();
    const bool mayBeFull =
        isWorking() && (isFullElsewhere || m_probe->isFull || m_node.database.gate->writes.state() == WriteMonitor::State::Full);
    if (mayBeFull && now >= m_probeAt && !m_probe->isRunning.exchange(true)) {
        m_probeAt = now + 2s;
        const auto check = [probe = m_probe](OutageWork &work) {
            probe->isFull = isDatabaseFull(work.database);
            probe->isRunning = false;
        };
        if (!m_workers(check))
            m_probe->isRunning = false;
    }
    if (isWorking() && m_probe->isFull)
        m_access = DatabaseAccess::Unwritable;
    if (m_access == DatabaseAccess::Unreadable)
        m_unreadableAt = now;
    if (!isWorking())
        m_failedAt = now;
    if (isLost() && !m_lostAt)
        m_lostAt = now;
    if (workingFor() >= stableAfter)
        m_lostAt.reset();
}

} // namespace mdash
