#pragma once

#include "base/epochtime.h"
#include "features/alerting/outbox/notifiedset.h"
#include "features/alerting/routing/suppression.h"

namespace mdash {

/// The state of a row of alert_outbox. Superseded and Failed notifications were not delivered, or their delivery status is unknown.
enum class NotificationState { Queued, Claimed, Sending, Sent, Unknown, Failed, Superseded, Shadowed };
[[nodiscard]] QLatin1StringView nameOf(NotificationState state); // as stored and as returned by the API
[[nodiscard]] NotificationState notificationStateOf(QStringView name); // Failed for an unknown name

/// The latest notification of a group for an integration.
struct LastNotification
{
    std::string idempotencyKey;
    NotificationState state = NotificationState::Queued;
    int fence = 0; // number of claims; 0 with Failed: it cannot be sent until the configuration changes
    int ambiguousAttempts = 0; // attempts that may have delivered it without confirmation
    qint64 configVersion = 0;
    TimePoint decidedAt{};
    NotifiedSet notifiedSet;
    TimePoint waitingSince{}; // when it was created, or the first notification that it superseded
    bool isOfOtherGroup = false; // it was in flight when its alerts moved here; that group withdraws it if it fails
};

/// What one integration has been notified of for a group: a row of alert_told and the notification that it refers to.
struct NotificationLogEntry
{
    QString integrationUid;
    qint64 seq = 0;
    NotifiedSet notified; // the set before the last notification
    TimePoint notifiedAt{};
    std::optional<LastNotification> last;

    /// Whether the last notification is being sent.
    [[nodiscard]] bool isInFlight() const
    {
        return last && (last->state == NotificationState::Claimed || last->state == NotificationState::Sending);
    }
    /// Whether the last notification was delivered, has an unknown delivery status, or was left to the old system in shadow mode.
    [[nodiscard]] bool isNotified() const
    {
        return last && (last->state == NotificationState::Sent || last->state == NotificationState::Unknown ||
                        last->state == NotificationState::Shadowed);
    }
    /// The alerts that the receiver holds as firing.
    [[nodiscard]] NotifiedSet activeAlerts() const;
    /// Whether the receiver holds @p instance as firing, or may be getting it now.
    [[nodiscard]] bool mayHold(quint64 instance) const
    {
        const bool mayHaveLast = isNotified() || isInFlight() || (last && last->ambiguousAttempts > 0);
        return (mayHaveLast && last->notifiedSet.has(instance)) || (!isNotified() && notified.has(instance));
    }
    [[nodiscard]] TimePoint lastNotifiedAt() const { return isNotified() ? last->decidedAt : notifiedAt; }
};

/// Why an alert that is routed elsewhere is still a member of its former group: a service has an incident under that group's key. Stored
/// in alert_group_member.missed_stored_at, as a negative number.
enum class Departure {
    KeepsIncident = -1, // the service still gets the alert, so the incident closes when that resolves
    ClosesIncident = -2,
};

/// All inputs of decide(). The referenced objects must outlive the result.
struct FlushInput
{
    const NotificationConfig &config;
    const NotificationRoute &route;
    std::vector<AlertInstance> instances; // of the group
    std::vector<NotificationLogEntry> logEntries;
    std::vector<Silence> silences; // active silences
    const Inhibitors *inhibitors = nullptr; // of the whole organisation; needed only with inhibit rules
    TimePoint scheduleOrigin{}; // flushes are at scheduleOrigin + k * group interval
    TimePoint now{};
    TimePoint flushAt{}; // before this time, only fallbacks are decided
    std::vector<Silence> acknowledgements; // including those that have ended
    std::map<quint64, TimePoint> missed{}; // MissedAlert::storedAt of ended alerts that must still be notified, by instanceHashOf()
    std::map<quint64, Departure> departed{}; // by instanceHashOf()
    bool isIsolated = false; // see NotifyMode
    std::function<bool(const Integration &)> canSend{}; // asked only after a notification that could not be sent; empty: no

    /// Selects the relevant silences and acknowledgements from @p all.
    void setSilences(const std::vector<Silence> &all);
};

enum class FlushReason {
    // A notification is created:
    Firing,
    Resolved,
    Repeat,
    Rerouted,
    // No notification is created:
    Unchanged, // the receiver is up to date
    InFlight, // the last notification is in flight or will be retried
    Muted,
    Inactive, // time intervals; `detail` names one
    Suppressed, // all new alerts are silenced or inhibited; `detail` names the silences
    ResolvedDisabled, // an alert resolved, but resolved notifications are off
    FallbackIdle, // a fallback whose primary integration is not failing
};
[[nodiscard]] QLatin1StringView nameOf(FlushReason reason);

/// A notification to create. Instances are indexes into FlushInput::instances.
struct NotificationContent
{
    std::vector<std::size_t> firing, resolved;
    NotifiedSet notifiedSet; // what the receiver holds after this notification
    std::vector<std::size_t> newlyFiring{}; // those of `firing` that the receiver does not hold yet, or that have worsened
    [[nodiscard]] bool isResolved() const { return firing.empty(); }
};

/// What a flush decides for one integration.
struct IntegrationFlush
{
    QString integrationUid;
    FlushReason reason = FlushReason::Unchanged;
    QStringList detail;
    std::optional<NotificationContent> message;
    bool supersedesLast = false; // the last notification is queued and out of date
    std::optional<NotifiedSet> notified; // to be stored as the set before `message`
    TimePoint notifiedAt{};
    QString fallbackFor; // the contact point whose integration fails
    QStringList notes; // shown first in `message`

    /// The kind of `message`: "firing", "resolved" or "repeat".
    [[nodiscard]] QString kind() const;
};

struct FlushPlan
{
    std::vector<IntegrationFlush> integrations;
    QStringList removedIntegrations; // no longer in any contact point; their queued notifications are cancelled
    std::vector<std::size_t> removable; // resolved instances that no receiver holds as firing; they leave the group
    TimePoint nextFlushAt{};
    std::optional<TimePoint> fallbackCheckAt; // an earlier check, if a pending notification has a fallback
};

/// Decides which notifications a group produces at a given time, for whom and why. Pure: every node gets the same result from the same
/// rows. The decision tables are in flush.cpp.
[[nodiscard]] FlushPlan decide(const FlushInput &input);

/// The first scheduled flush time of a group after the given time.
[[nodiscard]] TimePoint nextFlushTime(const NotificationRoute &route, TimePoint scheduleOrigin, TimePoint timestamp);

constexpr Millis maxFlushDelay{5'000}; // tolerance for late flushes, so that a repeat does not slip a whole interval
constexpr Millis flushRetryDelay{5'000}; // while a notification is in flight
constexpr TimePoint neverFlushed = TimePoint::max(); // alert_group.next_flush_at of an idle group

} // namespace mdash
