// The functions of OutboxStore that need no claim.
#include "features/alerting/outbox/outboxstore.h"

#include "features/alerting/outbox/queuesql.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> OutboxStore::insert(const std::vector<ColumnValues> &rows)
{
    return insertRows(m_database, m_messages, rows);
}

Result<void> OutboxStore::insertOrReplace(const ColumnValues &row)
{
    return writeRows(m_database, m_messages, {.updatesExisting = true}, {row});
}

Result<void> OutboxStore::supersede(const SqlValues &keys)
{
    return writeByKeys(m_database,
                       u"UPDATE %1 SET amb = amb + CASE WHEN state = 'sending' THEN 1 ELSE 0 END, state = 'superseded', finished_at = DBNOW"
                       " WHERE nkey IN %2"_s.arg(m_messages),
                       {}, keys);
}

Result<void> OutboxStore::supersedePending(const std::string &groupId, const QString &integrationUid)
{
    return m_database.defer(u"UPDATE %1 SET state = 'superseded', finished_at = DBNOW WHERE group_id = ? AND integration_uid = ?"
                            " AND state IN ('queued', 'claimed', 'sending')"_s.arg(m_messages),
                            {SqlValue::text(groupId), integrationUid});
}

Result<void> OutboxStore::cancel(const SqlValues &keys, const QString &reason)
{
    return writeByKeys(m_database,
                       u"UPDATE %1 SET state = 'dead', finished_at = DBNOW, last_error = ? WHERE %2 AND nkey IN %3"_s.arg(
                           m_messages, queuesql::withoutIndex(u"state = 'queued'"_s)),
                       {reason}, keys);
}

Result<void> OutboxStore::cancelLapsed(const SqlValues &keys)
{
    return cancel(keys, userText("notifications.lapsed", u"the alert ended before its notification could be delivered"_s));
}

Result<void> OutboxStore::markPossibleDuplicates(const SqlValues &keys)
{
    return writeByKeys(m_database, u"UPDATE %1 SET amb = 1 WHERE amb = 0 AND nkey IN %2"_s.arg(m_messages), {}, keys);
}

Result<void> OutboxStore::setNotifiedSet(const std::string &key, const NotifiedSet &notifiedSet)
{
    return m_database.defer(u"UPDATE %1 SET tells = ? WHERE nkey = ?"_s.arg(m_messages), {notifiedSet.bytes(), SqlValue::text(key)});
}

Result<void> OutboxStore::confirm(const std::string &key, int fence, const std::string &receipt)
{
    return m_database.defer(u"UPDATE %1 SET state = 'sent', finished_at = DBNOW, last_error = '', receipt = COALESCE(?, receipt)"
                            " WHERE nkey = ? AND fence = ? AND state IN ('claimed', 'sending', 'unknown', 'superseded')"_s.arg(m_messages),
                            {receipt.empty() ? SqlValue(std::nullopt) : SqlValue::text(receipt), SqlValue::text(key), fence});
}

Result<void> OutboxStore::markSending(const std::string &key, int fence)
{
    return m_database.defer(u"UPDATE %1 SET state = 'sending' WHERE nkey = ? AND fence = ? AND state = 'claimed'"_s.arg(m_messages),
                            {SqlValue::text(key), fence});
}

/// amb comes first, because MySQL assigns from left to right. The new fencing token makes a late result have no effect.
Result<bool> OutboxStore::retry(const QString &key)
{
    return m_database
        .execute(
            u"UPDATE %1 SET amb = amb + (CASE WHEN state = 'unknown' THEN 1 ELSE 0 END), state = 'queued', fence = fence + 1,"
            " finished_at = NULL, available_at = DBNOW, dismissed_at = 0 WHERE nkey = ? AND state IN ('dead', 'unknown')"_s.arg(m_messages),
            {key})
        .map(anyRow);
}

Result<bool> OutboxStore::markDelivered(OrgId orgId, const QString &key)
{
    return m_database
        .execute(u"UPDATE %1 SET state = 'sent', fence = fence + 1 WHERE org_id = ? AND nkey = ? AND state = 'unknown'"_s.arg(m_messages),
                 {orgId, key})
        .map(anyRow);
}

/// Not before finished_at, even if the database's clock was set back.
Result<qint64> OutboxStore::dismiss(OrgId orgId, const QStringList &keys, const QString &who)
{
    if (keys.isEmpty())
        return qint64(0);
    SqlValues values{who, orgId};
    values.insert(values.end(), keys.begin(), keys.end());
    return m_database.execute(
        u"UPDATE %1 SET dismissed_at = CASE WHEN finished_at > DBNOW THEN finished_at ELSE DBNOW END, dismissed_by = ?"
        " WHERE org_id = ? AND state IN ('dead', 'unknown') AND dismissed_at < finished_at AND nkey IN (%2)"_s.arg(
            m_messages, QStringList(keys.size(), u"?"_s).join(u',')),
        values);
}

Result<void> OutboxStore::remove(const SqlValues &keys)
{
    TRY(writeByKeys(m_database, u"DELETE FROM %1 WHERE nkey IN %2"_s.arg(m_attempts), {}, keys));
    return writeByKeys(m_database, u"DELETE FROM %1 WHERE nkey IN %2"_s.arg(m_messages), {}, keys);
}

} // namespace mdash
