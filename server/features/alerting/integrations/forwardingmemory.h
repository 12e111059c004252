#pragma once

#include "features/alerting/states/alertinstance.h"
#include "platform/net/egress.h"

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
    /// Call before the first round if others have forwarded until @p time. Only alerts that started later are replayed.
    void takeOverAt(TimePoint time);
    /// Replaces the alerts that the Alertmanagers hold.
    void keep(std::vector<ForwardedAlerts> all);
    void add(ForwardedAlerts more);

    /// While rounds fail, returns the kept alerts that @p isFiring confirms, once per resendInterval. They would otherwise expire.
    [[nodiscard]] std::vector<ForwardedAlerts> takeDue(TimePoint now, const IsFiring &isFiring);
    /// Turns those of @p alerts that fired and ended in a recent outage into firing ones, because an Alertmanager ignores an alert that it
    /// first receives as resolved. For the same time, it removes those that another node may replay.
    void replayMissed(std::vector<AlertInstance> &alerts, TimePoint now) const;

private:
    static constexpr Millis storingTime{2'000};

    mutable std::mutex m_mutex; // guards the members below
    std::vector<ForwardedAlerts> m_kept;
    TimePoint m_currentAt{}, m_overdueAt = TimePoint::max(), m_resentAt{};
    TimePoint m_outageFrom{}, m_outageTo{}, m_takenOverAt{};
    std::set<quint64> m_firingBeforeOutage; // by instanceHashOf()
};

} // namespace mdash
