#pragma once

#include "features/outage/mode/databaseverdict.h"

namespace mdash {

/// The database's clock, which goes on evenly while the database is away and the machine's is set. Use from one thread, unless noted.
class OutageClock
{
public:
    OutageClock(const Clock &machine, const BootClock &boot) : m_boot(boot), m_lead(machine.now().time_since_epoch() - boot.now()) {}

    /// Any thread.
    [[nodiscard]] TimePoint now() const { return TimePoint(lead() + m_boot.now()); }
    /// Over the boot clock.
    [[nodiscard]] Millis lead() const { return m_lead; }
    /// A slow database does not allow that.
    [[nodiscard]] bool isMeasured() const { return m_isMeasured; }

    /// Call once, if the node starts with a copy.
    void follow(const CopyHeader &header) { m_lead = lead() + Millis(header.cluster.clockOffset); }

    void follow(const DatabaseStatus &status)
    {
        m_isFromPeer &= status.access != DatabaseAccess::Serving;
        m_isMeasured = status.lead.has_value();
        if (status.lead && !m_isFromPeer)
            m_lead = *status.lead;
    }

    /// Call while the database is lost. Otherwise, what the node sends from its copy would seem older than what @p peer has sent since the
    /// database's clock jumped. A node that has started in the outage has only its machine's clock, so it follows any peer that has
    /// measured the database's.
    void follow(const PeerStatus &peer, bool isOnCopy)
    {
        const Millis jump = fromEpochMillis(peer.databaseTime) - now();
        const bool hasOnlyOwnClock = !m_isMeasured && !m_isFromPeer && !isOnCopy;
        const Millis distance = hasOnlyOwnClock ? std::chrono::abs(jump) : peer.hasDatabase ? jump : Millis(0);
        if (peer.databaseTime == 0 || peer.isOverdue || distance < timers::smallestClockJump)
            return;
        m_lead = lead() + jump;
        m_isFromPeer = true;
    }

private:
    const BootClock &m_boot;
    std::atomic<Millis> m_lead;
    bool m_isMeasured = false;
    bool m_isFromPeer = false; // until this node has the database again
};

} // namespace mdash
