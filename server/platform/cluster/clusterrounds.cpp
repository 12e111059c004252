#include "platform/cluster/clusterrounds.h"

#include "base/failpoint.h"
#include "platform/cluster/outagehistory.h"
#include "platform/storage/backoff.h"
#include "platform/storage/sqlfailure.h"

#include <QLoggingCategory>

namespace mdash {

Q_LOGGING_CATEGORY(lcCluster, "mdash.cluster")

namespace {

constexpr Millis longestTrip{1'000}; // to the database and back, for a measurement of its clock

/// After a longer one of this node the database was away, and the others may be on their way back, too.
constexpr Millis longestSilence = NodeMembership::goneAfter - ClusterRounds::beatEvery;

} // namespace

ClusterRounds::ClusterRounds(NodeMembership &membership, Leases &leases, const Clock &clock, const BootClock &boot, ClusterHooks hooks)
    : m_membership(membership), m_leases(leases), m_clock(clock), m_boot(boot), m_hooks(std::move(hooks)), m_beatAt(boot.now())
{
}

/// Also measures the database's clock against the node's: what a round trip lasted counts half on either side. One that lasted long,
/// as when the node was frozen meanwhile, tells nothing.
Result<NodeLook> ClusterRounds::look(Database &database)
{
    const TimePoint before = m_clock.now();
    const Millis bootBefore = m_boot.now();
    auto look = m_membership.look(database);
    const Millis tookHalf = (m_boot.now() - bootBefore) / 2;
    if (look) {
        std::shift_right(m_roundTrips.begin(), m_roundTrips.end(), 1);
        m_roundTrips.front() = 2 * tookHalf;
        m_roundTrip = std::ranges::min(m_roundTrips);
        m_isElsewhere = !m_clusterId.isEmpty() && look->clusterId != m_clusterId;
    }
    if (!look || look->isReadOnly || look->isTaken || m_isElsewhere || tookHalf > longestTrip / 2)
        return look;
    const Millis databaseTime(look->databaseTime);
    m_clockOffset = databaseTime - (before.time_since_epoch() + tookHalf);
    const Millis lead = databaseTime - (bootBefore + tookHalf);
    if (const auto known = databaseLead(); known && std::chrono::abs(lead - *known) > clockJump) {
        qCWarning(lcCluster) << "the database clock jumped by" << (lead - *known).count() << "ms; lease takeovers are suspended for"
                             << suspension.count() << "ms";
        m_leases.suspendTakeOvers(suspension);
    }
    m_databaseLead = lead;
    return look;
}

bool ClusterRounds::lostIdentity()
{
    m_leases.abandon();
    qCCritical(lcCluster) << "another process has taken this node's identity" << m_membership.identity().nodeId;
    m_hooks.onIdentityTaken();
    return false;
}

/// A starting node may apply provisioning files; what else is done under leases waits until it is ready.
Result<void> ClusterRounds::followState(Database &database)
{
    if (m_hooks.state() == NodeState::Draining)
        return m_leases.stopTaking(database);
    m_leases.startTaking();
    return {};
}

/// The next round sees why a heartbeat found no row.
Result<void> ClusterRounds::beat(Database &database)
{
    NodeReport report = m_hooks.report();
    report.state = m_hooks.state();
    report.clockOffset = m_clockOffset.load().count();
    const auto isMine = failPoint(FailPoint::Heartbeat).and_then([&] { return m_membership.beat(database, report); });
    if (!isMine || !*isMine)
        return isMine.map([](bool) {});
    m_hooks.onStored();
    const Millis silence = heartbeatAge();
    m_beatAt = m_boot.now();
    m_nextBeat = m_boot.now() + withJitter(beatEvery, 10);
    if (silence <= longestSilence)
        m_hooks.afterBeat(database);
    return {};
}

Result<void> ClusterRounds::beatAfterOutage(Database &database, Millis outage)
{
    return isFirstAfterOutage(database, m_membership.identity().nodeId, outage).and_then([&](bool isFirst) {
        return beat(database).and_then([&] { return isFirst ? recordOutage(database, m_membership.name(), outage) : Result<void>(); });
    });
}

Result<bool> ClusterRounds::run(Database &database)
{
    const Millis begun = m_boot.now();
    auto done = runOnce(database);
    if (!done && !m_failingSince) // a round hangs until the probe gives up; any longer, and it was this node that stood still
        m_failingSince = std::max(begun, m_boot.now() - DatabaseGate::probeTimeout);
    return done;
}

Result<bool> ClusterRounds::runOnce(Database &database)
{
    const auto seen = look(database);
    if (!seen && seen.error().messageId == databaseEmptied) {
        m_mayWrite = false;
        m_hooks.onEmptied();
    }
    if (!seen)
        return tl::unexpected(seen.error());
    if (seen->isReadOnly) {
        if (!m_failingSince)
            m_failingSince = m_boot.now();
        return true; // nobody can write; the probe looks for another server
    }
    if (m_clusterId.isEmpty())
        m_clusterId = seen->clusterId;
    m_mayWrite = !m_isElsewhere && m_hooks.isComplete(database);
    if (!m_mayWrite) {
        m_leases.abandon();
        if (m_isElsewhere && !seen->clusterId.isEmpty()) // it is empty while a backup is read in
            m_hooks.onReplaced(database);
        else
            m_hooks.onEmptied();
        return true;
    }
    if (seen->isTaken)
        return lostIdentity();
    if (seen->isForgotten) {
        const auto entered = m_membership.enter(database);
        m_isBeatWanted = true;
        return entered && !*entered ? lostIdentity() : entered;
    }
    m_hooks.onAnswered(*seen);
    m_hooks.onDrainWanted(seen->isDrainWanted);
    if (const auto done = followState(database).and_then([&] { return m_leases.renewDue(database); }); !done)
        return tl::unexpected(done.error());
    if (seen->hasDueJobs && m_hooks.state() == NodeState::Ready)
        m_hooks.onJobsDue();
    if (!m_isBeatWanted.exchange(false) && !m_failingSince && !seen->isDeclaredGone && m_boot.now() < m_nextBeat)
        return true;
    const Millis outage = m_failingSince ? m_boot.now() - *m_failingSince : Millis(0);
    const auto beaten = outage >= shortestOutage ? beatAfterOutage(database, outage) : beat(database);
    if (beaten)
        m_failingSince.reset();
    else
        m_isBeatWanted = true;
    return beaten.map([] { return true; });
}

Result<void> ClusterRounds::leave(Database &database)
{
    if (m_isElsewhere || !m_mayWrite)
        return {};
    const auto released = m_leases.stopTaking(database);
    const auto left = m_membership.leave(database);
    return released ? left : released;
}

} // namespace mdash
