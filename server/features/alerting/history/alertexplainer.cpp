#include "features/alerting/history/alertexplainer.h"

#include "base/duration.h"
#include "base/utf8.h"
#include "features/alerting/integrationtypes/integrationname.h"
#include "features/alerting/routing/notificationconfigstore.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

QString formatTimeOfDay(TimePoint timestamp)
{
    return QDateTime::fromMSecsSinceEpoch(epochMillisOf(timestamp), Qt::UTC).toString(u"yyyy-MM-dd HH:mm:ss 'UTC'");
}

/// The text has no final full stop yet.
ExplainedReceiver reasonSuffix(const char *reason, UserText message)
{
    return {.reason = QString::fromLatin1(reason), .message = std::move(message)};
}

/// The delivery status of @p message. @p what describes its content, such as "that it fires".
ExplainedReceiver deliveryStatusText(const PastNotification &message, const UserText &what)
{
    const QString when = formatTimeOfDay(message.decidedAt);
    const UserText sender = message.fallbackFor.isEmpty()
                                ? UserText(message.node)
                                : userText("history.asFallback", u"%1 as the fallback for %2"_s, message.node, message.fallbackFor);
    ExplainedReceiver deliveryStatus;
    if (message.state == NotificationState::Sent)
        deliveryStatus = reasonSuffix("told", userText("history.notified", u"Notified %1 at %2 by node %3"_s, what, when, sender));
    else if (message.state == NotificationState::Shadowed)
        deliveryStatus = reasonSuffix(
            "withheld",
            message.error.isEmpty()
                ? userText("history.shadowed", u"Would have been notified %1 at %2, but the contact point was in shadow mode"_s, what, when)
                : userText("history.notSent", u"Would have been notified %1 at %2, but %3"_s, what, when, message.error));
    else if (message.state == NotificationState::Unknown)
        deliveryStatus = reasonSuffix(
            "unknown", userText("history.possiblyNotified",
                                u"Possibly notified %1: the delivery status of the notification created at %2 is unknown"_s, what, when));
    else if (message.state == NotificationState::Failed)
        deliveryStatus =
            reasonSuffix("dead", userText("history.failed", u"Not notified %1, because the notification created at %2 failed: %3"_s, what,
                                          when, message.error));
    else if (!message.error.isEmpty() || message.node.isEmpty())
        deliveryStatus = reasonSuffix(
            "queued", message.error.isEmpty()
                          ? userText("history.queued", u"Not yet notified %1: the notification created at %2 is pending (no attempt yet)"_s,
                                     what, when)
                          : userText("history.pending", u"Not yet notified %1: the notification created at %2 is pending (%3)"_s, what,
                                     when, message.error));
    else
        deliveryStatus =
            reasonSuffix("claimed", userText("history.sending", u"Not yet notified %1: node %2 is sending the notification created at %3"_s,
                                             what, message.node, when));
    deliveryStatus.isNotified = message.state == NotificationState::Sent;
    deliveryStatus.idempotencyKey = message.idempotencyKey;
    return deliveryStatus;
}

ExplainedReceiver waitsForFlush(const NotificationRoute &route, bool isOverdue)
{
    if (isOverdue)
        return reasonSuffix("overdue", userText("history.flushOverdue",
                                                u"Not yet notified: the flush of its group is overdue (see the cluster warnings)"_s));
    return reasonSuffix("waiting",
                        userText("history.waitingForFlush",
                                 u"Not yet notified: its group is waiting for the next flush (group wait %1, group interval %2)"_s,
                                 formatDuration(route.groupWait), formatDuration(route.groupInterval)));
}

ExplainedReceiver withoutRoute(const AlertInstance &instance, const QString &receiver, const std::vector<AlertGroupKey> &groups)
{
    QStringList others;
    for (const AlertGroupKey &group : groups)
        others.append(group.route->receiver);
    if (instance.labels.contains(unreachableSourceLabel))
        return reasonSuffix("blind",
                            userText("history.dataSourceUnreachable",
                                     u"Not notified separately: the data source is unreachable, and one alert covers all its rules."_s));
    if (others.isEmpty())
        return reasonSuffix("noRoute", userText("history.noContactPoint", u"Not notified: the rule has no contact point."_s));
    if (receiver.isEmpty() || others.contains(receiver))
        return reasonSuffix("noRoute", userText("history.noIntegration", u"Not notified: contact point %1 has no integration."_s,
                                                receiver.isEmpty() ? others.front() : receiver));
    return reasonSuffix("noRoute", userText("history.routedElsewhere", u"Not notified: the policies route it to %1, not to %2."_s,
                                            others.join(u", "), receiver));
}

} // namespace

ExplainedReceiver suppressionBy(const Silence &silence)
{
    const QString comment = silence.comment.isEmpty() ? QString() : u" (%1)"_s.arg(silence.comment.left(200));
    if (silence.acknowledgement)
        return reasonSuffix("acknowledged", userText("history.acknowledged", u"acknowledged by %1 at %2"_s, silence.createdBy,
                                                     formatTimeOfDay(silence.startsAt) + comment));
    return reasonSuffix("silenced", userText("history.silenced", u"silenced by %1 until %2"_s, silence.createdBy,
                                             formatTimeOfDay(silence.endsAt) + comment));
}

ExplainedReceiver suppressionBy(const AlertInstance &inhibitor, bool mayName)
{
    return reasonSuffix("inhibited", mayName ? userText("history.inhibitedBy", u"inhibited by %1"_s, alertNameOf(inhibitor.labels))
                                             : userText("history.inhibited", u"inhibited by another alert"_s));
}

ExplainedReceiver suppressionBy(const MutingInterval &interval)
{
    return interval.isMute ? reasonSuffix("muted", userText("history.muted", u"muted by the time interval \"%1\""_s, interval.name))
                           : reasonSuffix("inactive", userText("history.outsideActiveInterval",
                                                               u"outside the active time interval \"%1\""_s, interval.name));
}

const PastNotification *AlertExplainer::lastDelivered(const Messages &messages, TimePoint before)
{
    const auto last =
        std::ranges::find_if(messages, [&](const PastNotification *each) { return each->isNotified() && each->decidedAt < before; });
    return last == messages.end() ? nullptr : *last;
}

struct AlertExplainer::Case
{
    const AlertInstance &instance;
    quint64 hash;
    const NotificationRoute &route;
    const Recipient &recipient;
    const Messages &messages; // of its group
    bool isFlushOverdue;

    /// The last notification that the integration received before the given time, if it listed the instance as firing.
    [[nodiscard]] const PastNotification *notifiedBefore(TimePoint timestamp) const
    {
        const PastNotification *last = lastDelivered(messages, timestamp);
        return last && last->notifiedSet.has(hash) ? last : nullptr;
    }
};

AlertExplainer::AlertExplainer(OrgId orgId, const PastAlerting &past, std::function<bool(const QString &)> mayName)
    : m_past(past), m_mayName(std::move(mayName)), m_config(configOf(orgId, past.document))
{
    for (const PastInstance &each : past.instances) {
        if (each.instance.isFiring()) {
            m_firing.push_back(&each.instance);
            m_firingLabels.push_back(withRuleUid(each.instance.labels, each.instance.ruleUid));
        }
    }
    m_inhibitors.emplace(m_config.inhibitRules, m_firingLabels);
    for (const PastNotification &each : past.messages) {
        if (each.state != NotificationState::Superseded)
            m_messages[{each.integrationUid, each.groupId}].push_back(&each);
    }
}

std::optional<ExplainedReceiver> AlertExplainer::suppressionReason(const Case &which, TimePoint timestamp) const
{
    for (const Silence *each : m_silences.candidatesFor({&which.instance, 1})) {
        if (each->isActiveAt(timestamp) && each->covers(which.instance))
            return suppressionBy(*each);
    }
    for (const std::size_t position : m_inhibitors->of(which.instance)) {
        if (const AlertInstance &source = *m_firing[position]; source.since <= timestamp)
            return suppressionBy(source, m_mayName(source.ruleUid));
    }
    if (const auto muteTiming = mutingInterval(m_config, which.route, timestamp))
        return suppressionBy(*muteTiming);
    return std::nullopt;
}

/// As Case::notifiedBefore(), also if a change of the routing has since moved the instance to this group, together with its log.
const PastNotification *AlertExplainer::notifiedInAnyGroup(const Case &which, TimePoint before) const
{
    if (const PastNotification *own = which.notifiedBefore(before))
        return own;
    const PastNotification *lastOwn = lastDelivered(which.messages, before);
    const QString &integration = which.recipient.integration.uid;
    for (auto group = m_messages.lower_bound({integration, {}}); group != m_messages.end() && group->first.first == integration; ++group) {
        const PastNotification *last = lastDelivered(group->second, before);
        if (last && last->notifiedSet.has(which.hash) && (!lastOwn || lastOwn->decidedAt < last->decidedAt) &&
            (!which.instance.isFiring() || last->decidedAt >= which.instance.since))
            return last;
    }
    return nullptr;
}

ExplainedReceiver AlertExplainer::ofFiring(const Case &which) const
{
    const PastNotification *notified = notifiedInAnyGroup(which, m_past.at + Millis(1));
    auto quiet = suppressionReason(which, m_past.at);
    if (notified) {
        ExplainedReceiver deliveryStatus = deliveryStatusText(*notified, userText("history.thatItFires", u"that it is firing"_s));
        if (quiet) {
            deliveryStatus.reason = quiet->reason;
            deliveryStatus.message = userText("history.notRepeatedWhileSuppressed", u"%1, and not again while it is %2"_s,
                                              deliveryStatus.message, quiet->message);
        } else if (deliveryStatus.isNotified) {
            deliveryStatus.message = userText("history.unchangedSince", u"%1, and unchanged since"_s, deliveryStatus.message);
            const auto silences = m_silences.candidatesFor({&which.instance, 1});
            const auto ended = std::ranges::find_if(silences, [&](const Silence *each) {
                return std::max(each->startsAt, which.instance.since) < each->endsAt && each->endsAt <= notified->decidedAt &&
                       each->covers(which.instance);
            });
            if (ended != silences.end())
                deliveryStatus.message = userText("history.suppressedBefore", u"%1. Before that, it was %2"_s, deliveryStatus.message,
                                                  suppressionBy(**ended).message);
        }
        return deliveryStatus;
    }
    if (!which.messages.empty() && which.messages.front()->notifiedSet.has(which.hash) &&
        which.messages.front()->decidedAt >= which.instance.since)
        return deliveryStatusText(*which.messages.front(), userText("history.thatItFires", u"that it is firing"_s));
    if (quiet) {
        quiet->message = userText("history.suppressed", u"Not notified: it is %1"_s, quiet->message);
        return *quiet;
    }
    if (!which.recipient.backsUp.empty())
        return reasonSuffix("standsBy", userText("history.fallbackNotNeeded",
                                                 u"Not notified: this is a fallback, and the integration before it has not failed"_s));
    return waitsForFlush(which.route, which.isFlushOverdue);
}

ExplainedReceiver AlertExplainer::ofResolved(const Case &which) const
{
    const TimePoint resolvedAt = which.instance.since;
    if (!notifiedInAnyGroup(which, resolvedAt)) {
        const auto quiet = suppressionReason(which, resolvedAt - Millis(1));
        ExplainedReceiver reason = quiet.value_or(
            reasonSuffix("resolved", userText("history.resolvedBeforeDelivery", u"over before a notification was delivered"_s)));
        reason.message = userText("history.suppressedUntilResolved", u"Not notified: it was %1, and ended at %2"_s, reason.message,
                                  formatTimeOfDay(resolvedAt));
        return reason;
    }
    if (!which.recipient.integration.sendResolved)
        return reasonSuffix(
            "notWanted",
            userText("history.resolvedDisabled",
                     u"Notified that it fired, but not that it ended: resolved notifications are disabled for this integration"_s));
    const PastNotification *telling = nullptr; // the first one delivered, otherwise the last one attempted
    for (const PastNotification *each : which.messages) {
        if (each->decidedAt >= resolvedAt && !each->notifiedSet.has(which.hash) && (!telling || each->isNotified()))
            telling = each;
    }
    if (telling)
        return deliveryStatusText(*telling, userText("history.thatItResolved", u"that it ended"_s));
    if (const auto muteTiming = mutingInterval(m_config, which.route, m_past.at))
        return reasonSuffix(muteTiming->isMute ? "muted" : "inactive",
                            userText("history.resolvedMuted",
                                     u"Not yet notified that it ended: the time interval \"%1\" suppresses notifications"_s,
                                     muteTiming->name));
    return waitsForFlush(which.route, which.isFlushOverdue);
}

ExplainedAlert AlertExplainer::explain(const PastInstance &alert, const OwnRoutes &routes, const QString &receiver) const
{
    const AlertInstance &instance = alert.instance;
    ExplainedAlert explained{instance.ruleUid,       instance.labelsHash,           withoutInternal(instance.labels),
                             nameOf(instance.state), epochMillisOf(instance.since), {},
                             instance.reason};
    const auto groups = groupsOf(m_config, instance.labels, routes, instance.ruleUid);
    const Messages none;
    for (const AlertGroupKey &group : groups) {
        for (const Recipient &recipient : recipientsOf(m_config, group.route->receiver)) {
            if (!receiver.isEmpty() && recipient.point.name != receiver)
                continue;
            const auto messages = m_messages.find({recipient.integration.uid, group.groupId});
            const Case which{instance,
                             instanceHashOf(instance),
                             *group.route,
                             recipient,
                             messages == m_messages.end() ? none : messages->second,
                             m_past.overdueGroups.contains(group.groupId)};
            ExplainedReceiver &reason = explained.receivers.emplace_back();
            if (instance.isFiring())
                reason = ofFiring(which);
            else if (instance.state == AlertState::Pending)
                reason = reasonSuffix("pending", userText("history.stillPending", u"Not notified: it has been pending since %1"_s,
                                                          formatTimeOfDay(instance.since)));
            else if (alert.from == AlertState::Pending)
                reason = reasonSuffix("pending", userText("history.onlyPending", u"Not notified: it was only pending, until %1"_s,
                                                          formatTimeOfDay(instance.since)));
            else
                reason = ofResolved(which);
            reason.message += u'.';
            reason.receiver = recipient.point.name;
            reason.integration = recipient.integration.uid;
            reason.type = recipient.integration.type;
            reason.integrationName = integrationNameOf(recipient.point, recipient.integration);
        }
    }
    if (explained.receivers.empty())
        explained.receivers.emplace_back(withoutRoute(instance, receiver, groups)).receiver = receiver;
    return explained;
}

} // namespace mdash
