#include "features/alerting/delivery/failednotifications.h"

#include "base/try.h"
#include "features/alerting/delivery/deliveryconditions.h"
#include "features/alerting/outbox/notificationlogstore.h"
#include "features/alerting/outbox/outboxstore.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

UserText alreadyHandledReason()
{
    return userText("notifications.alreadyRetried", u"the notification has already been retried or delivered"_s);
}

} // namespace

Result<UserText> FailedNotifications::retryRejection(OrgId orgId, const NotificationEntry &message)
{
    const QString later = u"SELECT 1 FROM alert_outbox l WHERE l.group_id = o.group_id AND l.integration_uid = o.integration_uid"
                          " AND l.seq > o.seq"_s;
    const auto rejection = TRY(m_database.selectOne(
        u"SELECT o.state, CASE WHEN %1 THEN 1 ELSE 0 END, CASE WHEN EXISTS (%2 AND l.state = 'sent') THEN 1 ELSE 0 END,"
        " CASE WHEN EXISTS (%2) THEN 1 ELSE 0 END FROM alert_outbox o WHERE o.org_id = ? AND o.nkey = ?"_s.arg(outboxsql::isAboutAlerts,
                                                                                                               later),
        {orgId, message.idempotencyKey}, [](const Row &row) {
            if (row.integer(1) == 0)
                return userText("notifications.notRetryable", u"only notifications about alerts can be retried"_s);
            if (row.text(0) != "dead"_L1 && row.text(0) != "unknown"_L1)
                return userText("notifications.retryNeedsFailure",
                                u"only a failed notification can be retried, and this one is in state \"%1\""_s, row.text(0));
            if (row.integer(2) > 0)
                return userText("notifications.newerDelivered", u"a newer notification for this alert group has been delivered"_s);
            return row.integer(3) > 0
                       ? userText("notifications.superseded", u"a newer notification of this alert group has replaced this one"_s)
                       : UserText();
        }));
    if (!rejection)
        return fail(ErrorCode::NotFound, userText("notifications.notFound", u"notification not found"_s));
    return rejection->isEmpty() ? changeOfAlerts(message) : Result<UserText>(*rejection);
}

/// A failed firing notification is never followed by a resolved one. Sending it after its alert has resolved would leave an incident open
/// for ever.
Result<UserText> FailedNotifications::changeOfAlerts(const NotificationEntry &message)
{
    std::set<quint64> firing;
    TRY(m_database.forEach(u"SELECT m.rule_uid, m.labels_hash FROM alert_group_member m JOIN alert_instance i ON i.org_id = m.org_id"
                           " AND i.rule_uid = m.rule_uid AND i.labels_hash = m.labels_hash"
                           " WHERE m.group_id = ? AND i.state NOT IN ('Normal', 'Pending')"_s,
                           {message.groupId}, [&](const Row &row) { firing.insert(instanceHashOf(row.text(0), row.utf8(1))); }));
    const auto integrations = TRY(NotificationLogStore(m_database).of(message.groupId.toStdString()));
    const auto logEntries = std::ranges::find(integrations, message.integration, &NotificationLogEntry::integrationUid);
    if (logEntries == integrations.end() || !logEntries->last || logEntries->last->idempotencyKey != message.idempotencyKey.toStdString())
        return userText("notifications.groupChanged", u"the alert group has changed since this notification was created"_s);
    const NotifiedSet &listed = logEntries->last->notifiedSet;
    if (!std::ranges::all_of(listed.entries(), [&](const auto &alert) { return firing.contains(alert.first); }))
        return userText("notifications.noLongerFiring", u"an alert in this notification is no longer firing"_s);
    if (std::ranges::any_of(firing, [&](quint64 alert) { return logEntries->notified.has(alert) && !listed.has(alert); }))
        return userText("notifications.firingAgain", u"an alert that this notification reports as resolved is firing again"_s);
    return QString();
}

Result<void> FailedNotifications::retry(OrgId orgId, const NotificationEntry &message, const QString &who)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        // Takes the same lock as a flush, so no newer notification can appear between the check and the update.
        TRY(m_database.forEach(u"SELECT group_id FROM alert_group WHERE group_id = ? {forupdate}"_s, {message.groupId},
                               [](const Row &) {}));
        const auto rejection = TRY(retryRejection(orgId, message));
        if (!rejection.isEmpty())
            return fail(ErrorCode::Conflict, rejection);
        const bool isQueued = TRY(OutboxStore(m_database).retry(message.idempotencyKey));
        if (!isQueued)
            return fail(ErrorCode::Conflict, alreadyHandledReason());
        return recordAction(message.idempotencyKey, userText("notifications.retryRequested", u"%1 requested a retry"_s, who));
    });
}

Result<void> FailedNotifications::markDelivered(OrgId orgId, const NotificationEntry &message, const QString &who)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        const bool isMarked = TRY(OutboxStore(m_database).markDelivered(orgId, message.idempotencyKey));
        if (!isMarked)
            return fail(ErrorCode::Conflict, alreadyHandledReason());
        return recordAction(message.idempotencyKey, userText("notifications.markedDelivered", u"%1 marked it as delivered"_s, who));
    });
}

Result<void> FailedNotifications::recordAction(const QString &idempotencyKey, const QString &detail)
{
    TRY(m_database.execute(u"INSERT INTO alert_attempt (nkey, fence, attempt, node, armed_at, ended_at, outcome, detail)"
                           " SELECT nkey, fence, attempt, '', 0, DBNOW, 'settled', ? FROM alert_outbox WHERE nkey = ?"_s,
                           {detail, idempotencyKey}));
    return {};
}

Result<qint64> FailedNotifications::dismiss(OrgId orgId, const QStringList &idempotencyKeys, const QString &who)
{
    return OutboxStore(m_database).dismiss(orgId, idempotencyKeys, who);
}

} // namespace mdash
