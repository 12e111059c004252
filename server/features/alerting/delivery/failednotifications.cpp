#include "features/alerting/delivery/failedmessages.h"

#include "features/alerting/delivery/deliveryconditions.h"
#include "features/alerting/outbox/toldstore.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString alreadyHandledReason()
{
    return u"the notification has already been retried or delivered"_s;
}

} // namespace

Result<QString> FailedMessages::retryRefusal(OrgId orgId, const NotificationEntry &message)
{
    const QString later = u"SELECT 1 FROM alert_outbox l WHERE l.group_id = o.group_id AND l.integration_uid = o.integration_uid"
                          " AND l.seq > o.seq"_s;
    const auto refusal = m_database.selectOne(
        u"SELECT o.state, CASE WHEN %1 THEN 1 ELSE 0 END, CASE WHEN EXISTS (%2 AND l.state = 'sent') THEN 1 ELSE 0 END,"
        " CASE WHEN EXISTS (%2) THEN 1 ELSE 0 END FROM alert_outbox o WHERE o.org_id = ? AND o.nkey = ?"_s.arg(outboxsql::isAboutAlerts,
                                                                                                               later),
        {orgId, message.nkey}, [](const Row &row) {
            if (row.integer(1) == 0)
                return u"only notifications about alerts can be retried"_s;
            if (row.text(0) != "dead"_L1 && row.text(0) != "unknown"_L1)
                return u"only a failed notification can be retried, and this one is in state \"%1\""_s.arg(row.text(0));
            if (row.integer(2) > 0)
                return u"a newer notification of this alert group has been delivered"_s;
            return row.integer(3) > 0 ? u"a newer notification of this alert group has replaced this one"_s : QString();
        });
    if (!refusal)
        return tl::unexpected(refusal.error());
    if (!*refusal)
        return fail(ErrorCode::NotFound, u"notification not found"_s);
    return (*refusal)->isEmpty() ? changeOfAlerts(message) : Result<QString>(**refusal);
}

/// No resolved notification follows a firing one that failed. Sent after its alert has resolved, it would open an incident for good.
Result<QString> FailedMessages::changeOfAlerts(const NotificationEntry &message)
{
    std::set<quint64> firing;
    const auto integrations =
        m_database
            .forEach(u"SELECT m.rule_uid, m.labels_hash FROM alert_group_member m JOIN alert_instance i ON i.org_id = m.org_id"
                     " AND i.rule_uid = m.rule_uid AND i.labels_hash = m.labels_hash"
                     " WHERE m.group_id = ? AND i.state NOT IN ('Normal', 'Pending')"_s,
                     {message.groupId}, [&](const Row &row) { firing.insert(toldHashOf(row.text(0), row.utf8(1))); })
            .and_then([&] { return ToldStore(m_database).of(message.groupId.toStdString()); });
    if (!integrations)
        return tl::unexpected(integrations.error());
    const auto told = std::ranges::find(*integrations, message.integration, &ToldIntegration::integrationUid);
    if (told == integrations->end() || !told->last || told->last->nkey != message.nkey.toStdString())
        return u"the alert group has changed since this notification was created"_s;
    const ToldSet &listed = told->last->tells;
    if (!std::ranges::all_of(listed.entries(), [&](const auto &alert) { return firing.contains(alert.first); }))
        return u"an alert in this notification is no longer firing"_s;
    if (std::ranges::any_of(firing, [&](quint64 alert) { return told->told.has(alert) && !listed.has(alert); }))
        return u"an alert that this notification reports as resolved is firing again"_s;
    return QString();
}

Result<void> FailedMessages::retry(OrgId orgId, const NotificationEntry &message, const QString &who)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        // The lock of a flush: no newer notification appears between the check and the change.
        const auto refusal =
            m_database.forEach(u"SELECT group_id FROM alert_group WHERE group_id = ? {forupdate}"_s, {message.groupId}, [](const Row &) {})
                .and_then([&] { return retryRefusal(orgId, message); });
        if (!refusal)
            return tl::unexpected(refusal.error());
        if (!refusal->isEmpty())
            return fail(ErrorCode::Conflict, *refusal);
        // amb first: MySQL assigns from left to right. With the new fence, a result that comes late changes nothing.
        const auto queued = m_database.execute(
            u"UPDATE alert_outbox SET amb = amb + (CASE WHEN state = 'unknown' THEN 1 ELSE 0 END), state = 'queued', fence = fence + 1,"
            " finished_at = NULL, available_at = DBNOW, dismissed_at = 0 WHERE nkey = ? AND state IN ('dead', 'unknown')"_s,
            {message.nkey});
        if (!queued)
            return tl::unexpected(queued.error());
        if (*queued == 0)
            return fail(ErrorCode::Conflict, alreadyHandledReason());
        return recordAction(message.nkey, u"%1 requested a retry"_s.arg(who));
    });
}

Result<void> FailedMessages::markDelivered(OrgId orgId, const NotificationEntry &message, const QString &who)
{
    return m_database.transact([&](Transaction &) -> Result<void> {
        const auto marked = m_database.execute(
            u"UPDATE alert_outbox SET state = 'sent', fence = fence + 1 WHERE org_id = ? AND nkey = ? AND state = 'unknown'"_s,
            {orgId, message.nkey});
        if (!marked)
            return tl::unexpected(marked.error());
        if (*marked == 0)
            return fail(ErrorCode::Conflict, alreadyHandledReason());
        return recordAction(message.nkey, u"%1 marked it as delivered"_s.arg(who));
    });
}

Result<void> FailedMessages::recordAction(const QString &nkey, const QString &detail)
{
    return m_database
        .execute(u"INSERT INTO alert_attempt (nkey, fence, attempt, node, armed_at, ended_at, outcome, detail)"
                 " SELECT nkey, fence, attempt, '', 0, DBNOW, 'settled', ? FROM alert_outbox WHERE nkey = ?"_s,
                 {detail, nkey})
        .map([](qint64) {});
}

Result<qint64> FailedMessages::dismiss(OrgId orgId, const QStringList &nkeys, const QString &who)
{
    if (nkeys.isEmpty())
        return qint64(0);
    SqlValues values{who, orgId};
    values.insert(values.end(), nkeys.begin(), nkeys.end());
    // Not before finished_at, even if the database's clock was set back.
    return m_database.execute(
        u"UPDATE alert_outbox SET dismissed_at = CASE WHEN finished_at > DBNOW THEN finished_at ELSE DBNOW END, dismissed_by = ?"
        " WHERE org_id = ? AND state IN ('dead', 'unknown') AND dismissed_at < finished_at AND nkey IN (%1)"_s.arg(
            QStringList(nkeys.size(), u"?"_s).join(u',')),
        values);
}

} // namespace mdash
