#include "features/alerting/outbox/flush.h"

#include "base/duration.h"
#include "base/timestamp.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/outbox/equalalerts.h"
#include "features/alerting/routing/integrationsettings.h"

#include <algorithm>
#include <array>
#include <set>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

constexpr std::array notificationStates{"queued"_L1,  "claimed"_L1, "sending"_L1,    "sent"_L1,
                                        "unknown"_L1, "dead"_L1,    "superseded"_L1, "withheld"_L1};
constexpr std::array flushReasons{"fires"_L1, "resolved"_L1, "repeats"_L1,    "rerouted"_L1,  "unchanged"_L1, "waits"_L1,
                                  "muted"_L1, "inactive"_L1, "suppressed"_L1, "notWanted"_L1, "standsBy"_L1};

/// Which alerts an integration is notified of.
struct RecipientRole
{
    bool receivesFiring = true; // false for a fallback on standby, which only gets its alerts resolved
    NotifiedSet inherited; // held by the integration that this one is the fallback for
};

// clang-format off
// Who is notified. Tables 1 to 4 are applied in turn to each integration of the group's contact point. In each, the first matching row wins.
//
// 1. What the receiver holds as firing follows from the last notification. An attempt is ambiguous if it may have arrived.
//
//    | last notification                           | the receiver holds                             | last notified at |
//    |---------------------------------------------|------------------------------------------------|------------------|
//    | none                                        | the stored set                                 | the stored time  |
//    | claimed, sending                            | undecided, see table 3                         |                  |
//    | sent, unknown, withheld (shadow mode)       | the alerts of that notification                | its decision     |
//    | queued, dead, superseded; ambiguous attempt | both sets; an alert in only one is "uncertain" | the stored time  |
//    | queued, dead, superseded                    | the stored set                                 | the stored time  |
//
//    Exception: a notification that was dead from the start (its integration cannot send) counts as sent in the comparisons of
//    table 2 and for the repeat interval, until the configuration changes or it can send. It is thus logged once, not at every flush.
//
// 2. Each alert of the group is compared with that set. Instances of Prometheus rules with equal labels count as one alert.
//
//    | alert                 | condition                                     | effect                                        |
//    |-----------------------|-----------------------------------------------|-----------------------------------------------|
//    | missed in an outage   | not notified since it was stored, no standby  | listed as firing; new                         |
//    | not firing            | held, and resolved notifications are on       | listed as resolved                            |
//    | not firing            | held, and they are off                        | dropped from the set without a notification   |
//    | not firing            | not held                                      | none                                          |
//    | silenced or inhibited | held                                          | not listed, but stays held                    |
//    | silenced or inhibited | not held                                      | not listed; counts as suppressed              |
//    | firing                | the integration is a fallback on standby      | listed as firing only if held; never new      |
//    | firing                | not held, or uncertain                        | listed as firing; new                         |
//    | firing                | acknowledged, worse since last notified       | listed as firing; new                         |
//    | firing                | otherwise                                     | listed as firing                              |
//
//    An active fallback also lists as resolved what the failing integration held, if it resolved after the fallback was last notified.
//    An isolated node in outage mode treats errors, and alerts that it would list as resolved, as silenced.
//
// 3. The result.
//
//    | condition                                                              | notification | reason           |
//    |------------------------------------------------------------------------|--------------|------------------|
//    | the last notification is claimed or sending                            | no           | InFlight         |
//    | a mute timing applies, or none of the active timings does              | no           | Muted, Inactive  |
//    | an alert is new                                                        | yes          | Firing           |
//    | an alert is listed as resolved                                         | yes          | Resolved         |
//    | an alert is listed as firing, the repeat interval is over (no standby) | yes          | Repeat           |
//    | the integration is a fallback on standby                               | no           | FallbackIdle     |
//    | an alert counts as suppressed                                          | no           | Suppressed       |
//    | a resolved alert was dropped                                           | no           | ResolvedDisabled |
//    | otherwise                                                              | no           | Unchanged        |
//
// 4. If the last notification is still queued, and one of the first two rows of table 3 did not match:
//
//    | table 3 says | queued notification          | outcome                                                |
//    |--------------|------------------------------|--------------------------------------------------------|
//    | yes          | has the same firing alerts   | it is kept and no new one is written; reason InFlight  |
//    | yes          | has other firing alerts      | the new one supersedes it                              |
//    | no           | lists an alert that has left | it is superseded without a successor                   |
//    | no           | had an ambiguous attempt     | it is retried until that is resolved; reason InFlight  |
//    | no           | had none                     | it is superseded without a successor                   |
//
// A fallback is on standby until the last notification of an integration that it backs up is dead, is unknown with no successor, or
// has been undelivered for the fallback delay. Between scheduled flushes, only active fallbacks are decided.
//
// An integration that the route no longer uses gets one notification that resolves all it holds (reason Rerouted), if resolved
// notifications are on. That waits while an alert fires, if it would close the incident of an integration that the route uses now. A
// resolved alert leaves the group once no integration holds it or is about to.
//
// An alert that is routed elsewhere, see Departure, exists only for integrations with incidents. It is listed only if they hold it, is
// never new or a reason to repeat, and leaves the group once none holds it.
// clang-format on

/// Explains the alerts that @p content lists as firing although they have ended. Empty if there are none.
QStringList missedAlertNotes(const std::vector<AlertInstance> &instances, const NotificationContent &content)
{
    int count = 0;
    QString name;
    TimePoint from = TimePoint::max(), to;
    for (const std::size_t i : content.newlyFiring) {
        const AlertInstance &instance = instances[i];
        if (instance.isFiring())
            continue;
        name = ++count == 1 ? alertNameOf(instance.labels) : u"%1 alerts"_s.arg(count);
        from = std::min(from, instance.startsAt);
        to = std::max(to, instance.resolvedAt.value_or(to));
    }
    if (count == 0)
        return {};
    return {u"%1 fired and ended between %2 and %3, while notifications were interrupted."_s.arg(
        name, QString::fromStdString(formatTimestamp(from)), QString::fromStdString(formatTimestamp(to)))};
}

/// Decides for each integration in turn. Data that they share is computed once.
class FlushPlanner
{
public:
    explicit FlushPlanner(const FlushInput &input) : m_input(input)
    {
        for (const AlertInstance &instance : input.instances) {
            m_hashes.push_back(instanceHashOf(instance));
            m_suppressedBy.push_back(instance.isFiring() ? suppressorsOf(instance) : QStringList());
            if (input.isIsolated && instance.isFiring() && instance.isCausedByError())
                m_suppressedBy.back().append(u"isolated"_s);
        }
        m_equalAlerts = EqualAlerts(input.instances, m_suppressedBy);
    }

    [[nodiscard]] IntegrationFlush decideFor(const Integration &integration, const NotificationLogEntry &logEntry,
                                             const RecipientRole &role);
    [[nodiscard]] IntegrationFlush retract(const Integration &integration, const NotificationLogEntry &logEntry, bool sharesIncident);
    [[nodiscard]] std::vector<std::size_t> removable() const;

private:
    /// The alerts that a receiver holds as firing, and the baseline that the group is compared with.
    struct ReceiverState
    {
        NotifiedSet active, compared;
        TimePoint notifiedAt{};
        const NotificationLogEntry &log;
    };
    /// The difference between the group and the receiver's state.
    struct GroupDiff
    {
        NotificationContent content;
        NotifiedSet nextActive; // applies if no notification is created
        bool hasUnsentResolved = false;
        QStringList suppressors;

        [[nodiscard]] FlushReason reasonToNotify() const
        {
            if (!content.newlyFiring.empty())
                return FlushReason::Firing;
            return content.resolved.empty() ? FlushReason::Repeat : FlushReason::Resolved;
        }
        [[nodiscard]] FlushReason reasonNotToNotify() const
        {
            if (!suppressors.isEmpty())
                return FlushReason::Suppressed;
            return hasUnsentResolved ? FlushReason::ResolvedDisabled : FlushReason::Unchanged;
        }
    };

    [[nodiscard]] QStringList suppressorsOf(const AlertInstance &instance) const;
    [[nodiscard]] bool hasWorsened(const AlertInstance &instance, TimePoint after) const;
    [[nodiscard]] QStringList acknowledgementNotes() const;
    [[nodiscard]] bool isOwedAsMissed(quint64 hash, const ReceiverState &receiverState) const;
    [[nodiscard]] bool isHiddenFrom(const Integration &integration, std::size_t index) const;
    [[nodiscard]] bool hasDeparted(std::size_t index) const { return m_input.departed.contains(m_hashes[index]); }
    [[nodiscard]] bool keepsIncident(std::size_t index) const;
    void keepMissed();
    [[nodiscard]] GroupDiff diffFor(const Integration &integration, const ReceiverState &receiverState, const RecipientRole &role) const;
    [[nodiscard]] ReceiverState receiverStateOf(const Integration &integration, const NotificationLogEntry &logEntry) const;
    void keep(const NotifiedSet &active);
    void write(IntegrationFlush &flush, const NotificationLogEntry &logEntry, NotificationContent content,
               const ReceiverState &receiverState);
    void skipNotification(IntegrationFlush &flush, const NotificationLogEntry &logEntry, const ReceiverState &receiverState,
                          const NotifiedSet &nextActive);

    const FlushInput &m_input;
    std::vector<quint64> m_hashes;
    std::vector<QStringList> m_suppressedBy;
    EqualAlerts m_equalAlerts;
    const std::optional<MutingInterval> m_muteTiming = mutingInterval(m_input.config, m_input.route, m_input.now);
    std::set<quint64> m_active; // held by any integration, now or after this flush
};

QStringList FlushPlanner::suppressorsOf(const AlertInstance &instance) const
{
    QStringList names;
    for (const Silence &silence : m_input.silences) {
        if (silence.covers(instance))
            names.append(silence.id);
    }
    if (m_input.inhibitors && !m_input.inhibitors->of(instance).empty())
        names.append(u"inhibited"_s);
    return names;
}

bool FlushPlanner::hasWorsened(const AlertInstance &instance, TimePoint after) const
{
    return std::ranges::any_of(m_input.acknowledgements, [&](const Silence &each) {
        return each.acknowledges(instance) && each.acknowledgement->hasWorsened && each.endsAt > after;
    });
}

/// Those of @p labels that not all of @p instances have, such as `{pod=web-1}`.
QString ownLabelsText(const Labels &labels, const std::vector<AlertInstance> &instances)
{
    QStringList pairs;
    for (const auto &label : labels) {
        const auto lacks = [&](const AlertInstance &other) {
            return !other.labels.contains(label.first) || other.labels.at(label.first) != label.second;
        };
        if (!label.first.starts_with("__") && std::ranges::any_of(instances, lacks))
            pairs.append(QString::fromStdString(label.first + '=' + label.second));
    }
    return u"{%1}"_s.arg(pairs.join(u", "_s).left(200));
}

QStringList FlushPlanner::acknowledgementNotes() const
{
    QStringList notes;
    for (const Silence &each : m_input.acknowledgements) {
        const auto instance = std::ranges::find_if(m_input.instances, [&](const AlertInstance &one) { return each.acknowledges(one); });
        if (instance == m_input.instances.end())
            continue;
        QString name = alertNameOf(instance->labels);
        if (m_input.instances.size() > 1) // the others may have the same name, and are not acknowledged
            name += u' ' + ownLabelsText(instance->labels, m_input.instances);
        const bool isWorse = each.acknowledgement->hasWorsened && instance->isFiring();
        notes.append(u"%1 was acknowledged by %2%3%4."_s.arg(name, each.createdBy,
                                                             each.comment.isEmpty() ? QString() : u" (%1)"_s.arg(each.comment.left(200)),
                                                             isWorse ? u" and has worsened since"_s : QString()));
    }
    notes.removeDuplicates();
    return notes;
}

FlushPlanner::ReceiverState FlushPlanner::receiverStateOf(const Integration &integration, const NotificationLogEntry &logEntry) const
{
    const NotifiedSet active = logEntry.activeAlerts();
    // The integration could not send it. That is logged once, not at every flush.
    if (logEntry.last && logEntry.last->state == NotificationState::Failed && logEntry.last->fence == 0 &&
        logEntry.last->configVersion == m_input.config.version && !(m_input.canSend && m_input.canSend(integration)))
        return {active, logEntry.last->notifiedSet, logEntry.last->decidedAt, logEntry};
    return {active, active, logEntry.lastNotifiedAt(), logEntry};
}

/// An alert that has arrived as firing is not owed merely because it is unknown whether its resolution has arrived too.
bool FlushPlanner::isOwedAsMissed(quint64 hash, const ReceiverState &receiverState) const
{
    const auto missed = m_input.missed.find(hash);
    if (missed == m_input.missed.end() || receiverState.notifiedAt >= missed->second || receiverState.compared.isConfirmed(hash))
        return false;
    const NotificationLogEntry &log = receiverState.log;
    const bool isBeingResolved = log.last && log.last->ambiguousAttempts > 0 && log.last->decidedAt >= missed->second;
    return !(isBeingResolved && log.notified.isConfirmed(hash));
}

bool FlushPlanner::isHiddenFrom(const Integration &integration, std::size_t index) const
{
    return hasDeparted(index) && !integrationTypeOf(integration.type).holdsIncidents();
}

bool FlushPlanner::keepsIncident(std::size_t index) const
{
    return hasDeparted(index) && m_input.departed.at(m_hashes[index]) == Departure::KeepsIncident && m_input.instances[index].isFiring();
}

/// For an integration that cannot be decided now.
void FlushPlanner::keepMissed()
{
    for (const auto &entry : m_input.missed)
        m_active.insert(entry.first);
}

void FlushPlanner::keep(const NotifiedSet &active)
{
    for (const auto &entry : active.entries())
        m_active.insert(entry.first);
}

void FlushPlanner::write(IntegrationFlush &flush, const NotificationLogEntry &logEntry, NotificationContent content,
                         const ReceiverState &receiverState)
{
    const bool isQueued = logEntry.last && logEntry.last->state == NotificationState::Queued;
    keep(receiverState.active);
    keep(content.notifiedSet);
    if (isQueued && logEntry.last->notifiedSet == content.notifiedSet && !logEntry.last->isOfOtherGroup) {
        flush.reason = FlushReason::InFlight;
        return;
    }
    flush.supersedesLast = isQueued;
    flush.notified = receiverState.active;
    flush.notifiedAt = receiverState.notifiedAt;
    flush.message = std::move(content);
    flush.notes = missedAlertNotes(m_input.instances, *flush.message) + acknowledgementNotes();
}

/// @p nextActive is the set that the receiver holds, minus alerts that resolved while resolved notifications are off.
void FlushPlanner::skipNotification(IntegrationFlush &flush, const NotificationLogEntry &logEntry, const ReceiverState &receiverState,
                                    const NotifiedSet &nextActive)
{
    if (logEntry.last && logEntry.last->state == NotificationState::Queued) {
        const auto hasLeft = [this](const auto &entry) { return std::ranges::count(m_hashes, entry.first) == 0; };
        const bool isOutdated = std::ranges::any_of(logEntry.last->notifiedSet.entries(), hasLeft);
        if (logEntry.last->ambiguousAttempts > 0 && !isOutdated) { // it may have arrived, so it is retried until delivery is confirmed
            flush.reason = FlushReason::InFlight;
            keep(receiverState.active);
            return;
        }
        flush.supersedesLast = true;
    }
    keep(nextActive);
    if (nextActive == receiverState.active)
        return;
    flush.notified = nextActive;
    flush.notifiedAt = receiverState.notifiedAt;
}

FlushPlanner::GroupDiff FlushPlanner::diffFor(const Integration &integration, const ReceiverState &receiverState,
                                              const RecipientRole &role) const
{
    GroupDiff diff;
    for (std::size_t i = 0; i < m_hashes.size(); ++i) {
        const AlertInstance &instance = m_input.instances[i];
        if (m_equalAlerts.isHidden(i) || isHiddenFrom(integration, i))
            continue;
        const quint64 hash = m_equalAlerts.heldAs(i, receiverState.compared).value_or(m_hashes[i]);
        const bool isHeld = receiverState.active.has(hash);
        if (isHeld && (instance.isFiring() || integration.sendResolved))
            diff.nextActive.add(hash, receiverState.active.isConfirmed(hash));
        const bool receivesFiring = role.receivesFiring && !hasDeparted(i);
        const bool hasEnded =
            hasDeparted(i) ? !keepsIncident(i) : !instance.isFiring() && !(receivesFiring && isOwedAsMissed(hash, receiverState));
        if (hasEnded && !(m_input.isIsolated && integration.sendResolved)) {
            const bool isInherited = role.inherited.has(hash) && instance.resolvedAt > receiverState.notifiedAt;
            if ((receiverState.compared.has(hash) || isInherited) && integration.sendResolved)
                diff.content.resolved.push_back(i);
            diff.hasUnsentResolved |= isHeld && !integration.sendResolved;
        } else if (hasEnded || !m_suppressedBy[i].isEmpty()) {
            if (isHeld)
                diff.content.notifiedSet.add(hash, receiverState.active.isConfirmed(hash));
            else
                diff.suppressors += m_suppressedBy[i];
        } else if (receivesFiring || isHeld) {
            diff.content.firing.push_back(i);
            diff.content.notifiedSet.add(hash, true);
            if (receivesFiring && (!receiverState.compared.isConfirmed(hash) || hasWorsened(instance, receiverState.notifiedAt)))
                diff.content.newlyFiring.push_back(i);
        }
    }
    return diff;
}

IntegrationFlush FlushPlanner::decideFor(const Integration &integration, const NotificationLogEntry &logEntry, const RecipientRole &role)
{
    IntegrationFlush flush{.integrationUid = integration.uid};
    if (logEntry.isInFlight() || m_muteTiming)
        keepMissed();
    if (logEntry.isInFlight()) {
        keep(logEntry.notified);
        keep(logEntry.last->notifiedSet);
        flush.reason = FlushReason::InFlight;
        return flush;
    }
    const ReceiverState receiverState = receiverStateOf(integration, logEntry);
    if (m_muteTiming) {
        keep(receiverState.active);
        if (logEntry.last)
            keep(logEntry.last->notifiedSet);
        flush.reason = m_muteTiming->isMute ? FlushReason::Muted : FlushReason::Inactive;
        flush.detail = {m_muteTiming->name};
        return flush;
    }
    GroupDiff diff = diffFor(integration, receiverState, role);
    const bool isDue = role.receivesFiring && std::ranges::any_of(diff.content.firing, [this](std::size_t i) { return !hasDeparted(i); }) &&
                       receiverState.notifiedAt + m_input.route.repeatInterval <= m_input.now + maxFlushDelay;
    if (!diff.content.newlyFiring.empty() || !diff.content.resolved.empty() || isDue) {
        flush.reason = diff.reasonToNotify();
        write(flush, logEntry, std::move(diff.content), receiverState);
        return flush;
    }
    diff.suppressors.removeDuplicates();
    flush.reason = role.receivesFiring ? diff.reasonNotToNotify() : FlushReason::FallbackIdle;
    flush.detail = diff.suppressors;
    skipNotification(flush, logEntry, receiverState, diff.nextActive);
    return flush;
}

/// For an integration that the group's route no longer uses: resolves all alerts that it holds as firing.
IntegrationFlush FlushPlanner::retract(const Integration &integration, const NotificationLogEntry &logEntry, bool sharesIncident)
{
    IntegrationFlush flush{.integrationUid = integration.uid, .reason = FlushReason::Rerouted};
    if (m_input.isIsolated) {
        keep(logEntry.activeAlerts());
        return flush;
    }
    if (logEntry.isInFlight()) {
        keep(logEntry.notified);
        keep(logEntry.last->notifiedSet);
        flush.reason = FlushReason::InFlight;
        return flush;
    }
    const ReceiverState receiverState = receiverStateOf(integration, logEntry);
    if (sharesIncident && std::ranges::any_of(m_input.instances, &AlertInstance::isFiring)) {
        keep(receiverState.active);
        flush.supersedesLast = logEntry.last && logEntry.last->state == NotificationState::Queued;
        return flush;
    }
    NotificationContent content;
    for (std::size_t i = 0; i < m_hashes.size(); ++i) {
        if (!receiverState.compared.has(m_hashes[i]) || isHiddenFrom(integration, i))
            continue;
        (keepsIncident(i) ? content.firing : content.resolved).push_back(i);
        if (keepsIncident(i))
            content.notifiedSet.add(m_hashes[i], true);
    }
    if (integration.sendResolved && !content.resolved.empty())
        write(flush, logEntry, std::move(content), receiverState);
    else
        skipNotification(flush, logEntry, receiverState, content.notifiedSet);
    return flush;
}

std::vector<std::size_t> FlushPlanner::removable() const
{
    std::vector<std::size_t> places;
    for (std::size_t i = 0; i < m_hashes.size(); ++i) {
        if ((m_input.instances[i].state == AlertState::Normal || hasDeparted(i)) && !m_active.contains(m_hashes[i]))
            places.push_back(i);
    }
    return places;
}

NotificationLogEntry logEntryOf(const FlushInput &input, const Integration &integration)
{
    const auto known = std::ranges::find(input.logEntries, integration.uid, &NotificationLogEntry::integrationUid);
    return known == input.logEntries.end()
               ? NotificationLogEntry{.integrationUid = integration.uid, .seq = epochMillisOf(input.scheduleOrigin)}
               : *known;
}

bool hasPendingNotification(const NotificationLogEntry &logEntry)
{
    return logEntry.isInFlight() || (logEntry.last && logEntry.last->state == NotificationState::Queued);
}

/// Why the fallback of @p integration is notified, as the end of a sentence. Empty if it is not notified.
QString fallbackReason(const Integration &integration, const NotificationLogEntry &logEntry, const IntegrationFlush &flush,
                       TimePoint timestamp)
{
    if (!integration.fallbackAfter || !logEntry.last)
        return {};
    if (logEntry.last->state == NotificationState::Failed)
        return u"delivery failed"_s;
    if (logEntry.last->state == NotificationState::Unknown && !flush.message)
        return u"delivery status unknown"_s;
    if (hasPendingNotification(logEntry) && timestamp - logEntry.last->waitingSince >= *integration.fallbackAfter)
        return u"not delivered for %1"_s.arg(QString::fromStdString(formatDuration(*integration.fallbackAfter)));
    return {};
}

/// Whether a resolution that @p one sends for a group may close what @p other has opened for it. Without required settings, as for SNS,
/// the destinations cannot be compared.
bool haveSameIncidents(const Integration &one, const Integration &other)
{
    const IntegrationSettings first(one), second(other);
    const IntegrationType &type = first.type();
    const auto isEqual = [&](const IntegrationOption &option) {
        return !(option.isRequired || option.isUrl()) || first.text(option.name) == second.text(option.name);
    };
    return one.type == other.type && (type.holdsIncidents() || type.isAlertmanager) &&
           std::ranges::any_of(type.options, &IntegrationOption::isRequired) && std::ranges::all_of(type.options, isEqual);
}

/// Adds one entry to the plan for each of @p recipients.
void decideForRecipients(FlushPlan &plan, FlushPlanner &decision, const FlushInput &input, const std::vector<Recipient> &recipients)
{
    QStringList failures; // by recipient
    for (const auto &[point, integration, backsUp] : recipients) {
        const NotificationLogEntry logEntry = logEntryOf(input, integration);
        const auto failed = std::ranges::find_if(backsUp, [&](std::size_t i) { return !failures[static_cast<qsizetype>(i)].isEmpty(); });
        const bool isFallback = !backsUp.empty(), stepsIn = failed != backsUp.end();
        IntegrationFlush flush{.integrationUid = integration.uid, .reason = isFallback ? FlushReason::FallbackIdle : FlushReason::InFlight};
        // Between scheduled flushes, a fallback is notified only once, so that a rejected notification is not recreated every few seconds.
        const bool isItsTurn =
            input.now >= input.flushAt ||
            (stepsIn && (!logEntry.last || logEntry.last->decidedAt < input.flushAt - input.route.groupInterval || logEntry.isNotified()));
        if (stepsIn && isItsTurn) {
            const Recipient &failing = recipients[*failed];
            flush = decision.decideFor(integration, logEntry, {true, logEntryOf(input, failing.integration).notified});
            flush.fallbackFor = failing.point.name;
            flush.notes.prepend(u"Fallback for %1 (%2): %3."_s.arg(failing.point.name, QString::fromStdString(failing.integration.type),
                                                                   failures[static_cast<qsizetype>(*failed)]));
        } else if (isItsTurn) {
            flush = decision.decideFor(integration, logEntry, {!isFallback, {}});
        }
        const bool isInUse = !isFallback || stepsIn;
        failures.append(isInUse ? fallbackReason(integration, logEntry, flush, input.now) : QString());
        if (isInUse && integration.fallbackAfter && failures.last().isEmpty() && (flush.message || hasPendingNotification(logEntry)))
            plan.fallbackCheckAt = input.now + std::clamp<Millis>(*integration.fallbackAfter, 1s, flushRetryDelay);
        plan.integrations.push_back(std::move(flush));
    }
}

/// Whether the end of a missed alert should follow without waiting for the group interval. An Alertmanager needs that time to notify, and
/// a receiver that rejects notifications must not get them more often.
bool resolvesSoon(const FlushInput &input, const IntegrationFlush &flush)
{
    if (!flush.message || missedAlertNotes(input.instances, *flush.message).isEmpty())
        return false;
    const Integration &integration = *findIntegration(input.config, flush.integrationUid).second;
    const auto last = logEntryOf(input, integration).last;
    return integration.sendResolved && !integrationTypeOf(integration.type).isAlertmanager &&
           (!last || last->state != NotificationState::Failed);
}

} // namespace

TimePoint nextFlushTime(const NotificationRoute &route, TimePoint scheduleOrigin, TimePoint timestamp)
{
    const Millis interval = std::max<Millis>(route.groupInterval, 1s);
    return scheduleOrigin + (timestamp < scheduleOrigin ? 0 : (timestamp - scheduleOrigin) / interval + 1) * interval;
}

void FlushInput::setSilences(const std::vector<Silence> &all)
{
    for (const Silence &each : all) {
        if (each.isActiveAt(now))
            silences.push_back(each);
        if (each.acknowledgement && each.startsAt <= now)
            acknowledgements.push_back(each);
    }
}

QString IntegrationFlush::kind() const
{
    if (message && message->isResolved())
        return u"resolved"_s;
    return reason == FlushReason::Repeat ? u"repeat"_s : u"firing"_s;
}

QLatin1StringView nameOf(NotificationState state)
{
    return notificationStates[static_cast<std::size_t>(state)];
}

NotificationState notificationStateOf(QStringView name)
{
    const auto found = std::ranges::find_if(notificationStates, [name](QLatin1StringView each) { return each == name; });
    return found == notificationStates.end() ? NotificationState::Failed
                                             : static_cast<NotificationState>(found - notificationStates.begin());
}

QLatin1StringView nameOf(FlushReason reason)
{
    return flushReasons[static_cast<std::size_t>(reason)];
}

NotifiedSet NotificationLogEntry::activeAlerts() const
{
    if (isNotified())
        return last->notifiedSet;
    return last && last->ambiguousAttempts > 0 ? notified.mergeUnconfirmed(last->notifiedSet) : notified;
}

FlushPlan decide(const FlushInput &input)
{
    FlushPlan plan;
    FlushPlanner decision(input);
    const std::vector<Recipient> recipients = recipientsOf(input.config, input.route.receiver);
    decideForRecipients(plan, decision, input, recipients);
    if (input.now < input.flushAt) {
        plan.nextFlushAt = input.flushAt;
        return plan;
    }
    for (const NotificationLogEntry &other : input.logEntries) {
        if (std::ranges::any_of(recipients, [&](const Recipient &each) { return each.integration.uid == other.integrationUid; }))
            continue;
        if (const Integration *integration = findIntegration(input.config, other.integrationUid).second) {
            const auto isSameService = [&](const Recipient &each) { return haveSameIncidents(*integration, each.integration); };
            IntegrationFlush flush = decision.retract(*integration, other, std::ranges::any_of(recipients, isSameService));
            if (flush.message || flush.notified || flush.supersedesLast || flush.reason == FlushReason::InFlight)
                plan.integrations.push_back(std::move(flush));
        } else if (other.last && other.last->state == NotificationState::Queued) {
            plan.removedIntegrations.append(other.integrationUid);
        }
    }
    plan.removable = decision.removable();
    plan.nextFlushAt = nextFlushTime(input.route, input.scheduleOrigin, input.now);
    if (std::ranges::any_of(plan.integrations, [&](const IntegrationFlush &flush) { return resolvesSoon(input, flush); }))
        plan.nextFlushAt = std::min(plan.nextFlushAt, input.now + flushRetryDelay);
    if (std::ranges::any_of(input.logEntries, &NotificationLogEntry::isInFlight))
        plan.nextFlushAt = std::min(plan.nextFlushAt, input.now + flushRetryDelay);
    else if (plan.removable.size() == input.instances.size())
        plan.nextFlushAt = neverFlushed;
    return plan;
}

} // namespace mdash
