#include "features/alerting/delivery/messageexplanation.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString alertsText(qint64 count)
{
    return count == 1 ? u"1 alert"_s : u"%1 alerts"_s.arg(count);
}

QString whyItWasSent(const NotificationEntry &entry)
{
    if (entry.kind == "test"_L1)
        return u"Somebody tested the contact point."_s;
    if (!entry.inPlaceOf.isEmpty())
        return u"It was sent in place of %1, which had not accepted its message."_s.arg(entry.inPlaceOf);
    if (entry.kind == "repeat"_L1)
        return u"The repeat interval was over, with %1 still firing."_s.arg(alertsText(entry.firing));
    if (entry.kind == "resolved"_L1)
        return u"%1 that the receiver knew as firing had resolved."_s.arg(alertsText(entry.resolved));
    if (entry.resolved == 0 && entry.firing == 1)
        return u"An alert began to fire that the receiver did not know of."_s;
    if (entry.resolved == 0)
        return u"%1 fired, and the receiver did not know of all of them."_s.arg(alertsText(entry.firing));
    return u"%1 fired and %2 had resolved, which the receiver did not know."_s.arg(alertsText(entry.firing)).arg(entry.resolved);
}

QString whoSentIt(const MessageLedger::Found &message, const std::vector<NotificationAttempt> &attempts)
{
    const NotificationEntry &entry = message.entry;
    const QString decided = u"Node %1 decided it."_s.arg(message.decidedBy);
    const auto delivered = std::ranges::find(attempts, u"delivered"_s, &NotificationAttempt::outcome);
    if (delivered != attempts.end())
        return decided + u" Node %1 delivered it with attempt %2."_s.arg(delivered->node).arg(delivered - attempts.begin() + 1);
    if (entry.state == "sent"_L1)
        return decided + u" It has arrived."_s;
    if (entry.state == "withheld"_L1)
        return decided + u" It was withheld, since %1."_s.arg(entry.error.isEmpty() ? u"the contact point is on trial"_s : entry.error);
    if (entry.state == "superseded"_L1)
        return decided + u" A newer message that says all of it took its place before it was delivered."_s;
    if (entry.state == "unknown"_L1)
        return decided + u" Nobody knows whether it arrived, and this receiver must not get a message twice."_s;
    if (entry.state == "dead"_L1)
        return decided + u" It was not delivered: %1."_s.arg(entry.error.isEmpty() ? u"the receiver refused it"_s : entry.error);
    return decided + (entry.error.isEmpty() ? u" It is on its way."_s : u" It is tried again: %1."_s.arg(entry.error));
}

} // namespace

QStringList explain(const MessageLedger::Found &message, const std::vector<NotificationAttempt> &attempts)
{
    QStringList sentences{whyItWasSent(message.entry), whoSentIt(message, attempts),
                          u"The other nodes did not send it: the database gives a message to one node at a time."_s};
    for (std::size_t i = 1; i < attempts.size(); ++i) {
        if (attempts[i].node != attempts[i - 1].node && !attempts[i].node.isEmpty())
            sentences.append(
                u"Node %1 took it over from node %2, which had not finished in time."_s.arg(attempts[i].node, attempts[i - 1].node));
    }
    for (const NotificationAttempt &attempt : attempts) {
        const bool isDoubtful = attempt.outcome == "lost"_L1 || attempt.outcome == "unsure"_L1;
        if (isDoubtful && message.entry.isRepeatPossible)
            sentences.append(
                u"It may have arrived more than once, with the same key, since nobody knows how attempt %1 of node %2 ended: %3."_s.arg(
                    QString::number(attempt.attempt), attempt.node, attempt.detail));
    }
    return sentences;
}

} // namespace mdash
