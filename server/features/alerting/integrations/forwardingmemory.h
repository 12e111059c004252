#pragma once

#include "features/alerting/states/alertinstance.h"
#include "platform/net/egress.h"

#include <map>
#include <mutex>
#include <set>

namespace mdash {

/// Alerts for one external Alertmanager.
struct ForwardedAlerts
{
    Egress *egress = nullptr;
    EgressRequest request; // without a body
    std::vector<AlertInstance> alerts;
};

/// What forwarding needs to get through a database outage. Times are by the database's clock. Thread-safe.
class ForwardingMemory
{
public:
    static constexpr Millis resendInterval{30'000};
    /// How long an alert that fired and ended in an outage is forwarded as firing: twice Alertmanager's default group_wait.
    static constexpr Millis replayTime{60'000};
    using IsFiring = std::function<bool(const AlertInstance &)>;

    /// Call after each round that has read current alert states, with the time until the next one.
    void markCurrent(TimePoint now, Millis pause);
    /// Call while outage mode forwards instead. Nothing of that time is resent or replayed.
    void markCovered(TimePoint now);
    /// Call after markCurrent() with the alerts that have changed recently, also if another node forwards them.
    void noteStored(const std::vector<AlertInstance> &alerts);
    /// Call before the first round on a local copy. Alerts that started after the copy's states are replayed, unless @p previous saw them
    /// firing. With a full disk, the database can store alerts after @p copiedAt. With a locked table, @p evaluatedTo is much earlier.
    void takeOver(const ForwardingMemory &previous, TimePoint copiedAt, TimePoint evaluatedTo);
    /// Replaces the alerts that the Alertmanagers hold.
    void keep(std::vector<ForwardedAlerts> all);
    void add(ForwardedAlerts more);

    /// While rounds fail, returns the kept alerts that @p isFiring confirms, once per resendInterval. They would otherwise expire.
    [[nodiscard]] std::vector<ForwardedAlerts> takeDue(TimePoint now, const IsFiring &isFiring);
    /// Turns those of @p alerts that fired and ended in a recent outage into firing ones, because an Alertmanager ignores an alert that it
    /// first receives as resolved. For the same time, it removes those that could make an Alertmanager notify twice.
    void replayMissed(std::vector<AlertInstance> &alerts, TimePoint now) const;

private:
    static constexpr Millis storingTime{2'000};
    static constexpr Millis retention{300'000}; // of m_stored
    using Firing = std::tuple<OrgId, quint64, TimePoint>; // with instanceHashOf() and AlertInstance::startsAt
    struct Stored
    {
        TimePoint firstFiringAt = TimePoint::max(), lastSeenAt{};
        bool isResolved = false;
    };

    [[nodiscard]] static Firing firingOf(const AlertInstance &alert);

    mutable std::mutex m_mutex; // guards the members below
    std::vector<ForwardedAlerts> m_kept;
    TimePoint m_currentAt{}, m_overdueAt = TimePoint::max(), m_resentAt{};
    TimePoint m_outageFrom{}, m_outageTo{}, m_takenOverAt{};
    std::set<quint64> m_firingBeforeOutage; // by instanceHashOf()
    std::map<Firing, Stored> m_stored;
    TimePoint m_notedSince = TimePoint::max(), m_notedAt{}; // the time that m_stored covers without a gap
    std::set<Firing> m_forwardedBeforeTakeover, m_resolvedBeforeTakeover;
};

} // namespace mdash
