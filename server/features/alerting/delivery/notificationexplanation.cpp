#include "features/alerting/delivery/notificationexplanation.h"

#include "base/commontexts.h"
#include "base/json.h"
#include "base/utf8.h"

#include <QDateTime>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

UserText creationReason(const NotificationHistory::Found &message)
{
    const NotificationEntry &entry = message.entry;
    if (entry.kind == "test"_L1)
        return userText("notifications.createdForTest", u"Node %1 created it to test the contact point."_s, message.decidedBy);
    if (!entry.fallbackFor.isEmpty())
        return userText("notifications.createdAsFallback", u"Node %1 created it as the fallback for %2."_s, message.decidedBy,
                        entry.fallbackFor);
    if (entry.kind == "repeat"_L1)
        return userText("notifications.createdForRepeat",
                        u"Node %1 created it because alerts were still firing after the repeat interval."_s, message.decidedBy);
    if (entry.kind == "resolved"_L1)
        return userText("notifications.createdForResolved", u"Node %1 created it because its alerts had resolved."_s, message.decidedBy);
    if (entry.resolved == 0)
        return userText("notifications.createdForFiring",
                        u"Node %1 created it because an alert was firing that had not been notified yet."_s, message.decidedBy);
    return userText("notifications.createdForChange", u"Node %1 created it because the alert group had changed: %2 firing, %3 resolved."_s,
                    message.decidedBy, entry.firing, entry.resolved);
}

/// @p attempts contains only attempts by nodes.
UserText deliveryOutcome(const NotificationEntry &entry, const std::vector<NotificationAttempt> &attempts)
{
    const auto delivered = std::ranges::find(attempts, u"delivered"_s, &NotificationAttempt::outcome);
    if (delivered != attempts.end())
        return userText("notifications.deliveredOnAttempt", u"Node %1 delivered it on attempt %2."_s, delivered->node,
                        delivered - attempts.begin() + 1);
    if (entry.state == "sent"_L1)
        return userText("notifications.recordedDelivered", u"It was recorded as delivered afterwards."_s);
    if (entry.state == "withheld"_L1)
        return entry.error.isEmpty()
                   ? userText("notifications.notSentInShadowMode", u"It was not sent, because the contact point was in shadow mode."_s)
                   : userText("notifications.notSent", u"It was not sent, because %1."_s, entry.error);
    if (entry.state == "superseded"_L1)
        return userText("notifications.dropped", u"It was dropped before delivery, because the alert group had changed."_s);
    if (entry.state == "unknown"_L1)
        return userText(
            "notifications.statusUnknown",
            u"Its delivery status is unknown. It is not retried automatically, because the integration delivers at most once."_s);
    if (entry.state == "dead"_L1)
        return userText("notifications.failedPermanently", u"It failed permanently: %1."_s, entry.error);
    if (!attempts.empty())
        return userText("notifications.attemptFailed", u"Attempt %1 failed, and it will be retried: %2."_s, attempts.size(),
                        attempts.back().detail);
    return entry.state == "queued"_L1 ? userText("notifications.queued", u"It is queued for its first attempt."_s)
                                      : userText("notifications.sending", u"Node %1 is sending it."_s, entry.node);
}

/// Only an expired claim counts as a takeover. After a failed attempt, any node may make the next one.
UserTextList failoverMessages(const std::vector<NotificationAttempt> &attempts)
{
    UserTextList messages;
    for (std::size_t i = 1; i < attempts.size(); ++i) {
        const NotificationAttempt &before = attempts[i - 1], &next = attempts[i];
        const bool ranOut = before.outcome == "lost"_L1 || before.outcome == "abandoned"_L1 || before.outcome == "delivered"_L1;
        if (ranOut && next.node != before.node && next.fence == before.fence + 1)
            messages.append(userText("notifications.takenOver", u"Node %1 took over, because node %2 did not finish in time."_s, next.node,
                                     before.node));
    }
    return withoutDuplicates(messages);
}

UserText duplicateMessage(const QString &state, const std::vector<NotificationAttempt> &attempts)
{
    if (const auto copies = std::ranges::count(attempts, u"delivered"_s, &NotificationAttempt::outcome); copies > 1)
        return userText("notifications.receivedRepeatedly", u"The receiver got it %1 times, with the same key."_s, copies);
    const auto doubtful = std::ranges::find_if(
        attempts, [](const NotificationAttempt &each) { return each.outcome == "lost"_L1 || each.outcome == "unsure"_L1; });
    if (doubtful == attempts.end())
        return state == "superseded"_L1
                   ? userText("notifications.replacedInFlight", u"It may have arrived before a newer notification replaced it."_s)
                   : userText("notifications.sentByTwoNodes",
                              u"Another node, which did not know of this one, sent the same notification."_s);
    return userText("notifications.possibleDuplicate",
                    u"The receiver may get a duplicate with the same key, because attempt %1 by node %2 may have arrived: %3."_s,
                    doubtful - attempts.begin() + 1, doubtful->node, doubtful->detail);
}

} // namespace

UserTextList explain(const NotificationHistory::Found &message, const std::vector<NotificationAttempt> &attempts)
{
    const NotificationEntry &entry = message.entry;
    std::vector<NotificationAttempt> ofNodes = attempts;
    std::erase_if(ofNodes, [](const NotificationAttempt &each) { return each.outcome == "settled"_L1; });
    UserTextList messages{creationReason(message), deliveryOutcome(entry, ofNodes)};
    messages += failoverMessages(ofNodes);
    if (entry.isRepeatPossible)
        messages.append(duplicateMessage(entry.state, ofNodes));
    const bool hasFailed = entry.state == "dead"_L1 || entry.state == "unknown"_L1;
    if (hasFailed && !entry.dismissedBy.isEmpty())
        messages.append(userText("notifications.failureDismissed", u"%1 dismissed the failure."_s, entry.dismissedBy));
    else if (hasFailed && entry.problem.isEmpty() && entry.kind != "test"_L1)
        messages.append(
            userText("notifications.newerDeliveredSince", u"A newer notification for this alert group has been delivered since."_s));
    messages.removeAll(QString());
    return messages;
}

std::vector<NotifiedAlert> alertsInPayload(std::string_view payload)
{
    constexpr std::size_t maxAlerts = 50;
    const auto millisOf = [](const JsonValue &time) { return QDateTime::fromString(time.text(), Qt::ISODate).toMSecsSinceEpoch(); };
    std::vector<NotifiedAlert> alerts;
    const auto document = JsonDocument::parse(payload);
    if (!document)
        return alerts;
    for (const JsonValue &listed : document->root()["alerts"].elements()) {
        NotifiedAlert &alert = alerts.emplace_back();
        for (const auto &[name, value] : listed["labels"].members())
            alert.labels[fromUtf8(name)] = value.text();
        alert.startsAt = millisOf(listed["startsAt"]);
        if (listed["status"].text() == "resolved"_L1)
            alert.resolvedAt = millisOf(listed["endsAt"]);
        if (alerts.size() == maxAlerts)
            break;
    }
    return alerts;
}

} // namespace mdash
