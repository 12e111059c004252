#include "features/alerting/shadow/alertshadowstore.h"

#include "base/try.h"
#include "features/alerting/states/alertinstance.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> AlertShadowStore::addExternal(OrgId orgId, const ShadowNotifications &messages)
{
    std::vector<SqlValues> rows;
    for (const auto &[mark, each] : messages)
        rows.push_back({orgId, mark, each.at, each.receiver, each.status, SqlValue::text(writeLabels(each.labels))});
    return writeRows(m_database, rows, [](const Dialect &dialect, qsizetype count) {
        return dialect.insertIfAbsent(u"alert_trial_told"_s, {u"org_id"_s, u"mark"_s},
                                      {u"told_at"_s, u"receiver"_s, u"status"_s, u"labels"_s}, count);
    });
}

Result<void> AlertShadowStore::removeExternal(OrgId orgId, TimePoint before)
{
    TRY(m_database.execute(u"DELETE FROM alert_trial_told WHERE org_id = ? AND told_at < ?"_s, {orgId, epochMillisOf(before)}));
    return {};
}

Result<ShadowNotifications> AlertShadowStore::theirs(OrgId orgId)
{
    ShadowNotifications messages;
    TRY(m_database.forEach(
        u"SELECT mark, told_at, receiver, status, labels FROM alert_trial_told WHERE org_id = ? ORDER BY told_at DESC LIMIT 100000"_s,
        {orgId}, [&](const Row &row) { messages[row.text(0)] = {row.integer(1), row.text(2), row.text(3), readLabels(row.utf8(4))}; }));
    return messages;
}

Result<void> AlertShadowStore::forEachShadowed(OrgId orgId, TimePoint from,
                                               const std::function<void(TimePoint, const QString &, const std::string &)> &read)
{
    constexpr qint64 limit = 20'000, page = 200; // drivers buffer a whole result, and a payload can be 1 MiB
    TimePoint lastAt = TimePoint::max();
    qint64 rows = 0;
    QString lastKey;
    for (qint64 requested = 0; rows == requested && requested < limit; requested += page) {
        TRY(m_database.forEach(u"SELECT decided_at, nkey, receiver, payload FROM alert_outbox WHERE org_id = ? AND decided_at >= ?"
                               " AND decided_at <= ? AND (decided_at < ? OR nkey < ?) AND state = 'withheld' AND kind <> 'repeat'"
                               " ORDER BY decided_at DESC, nkey DESC LIMIT ?"_s,
                               {orgId, epochMillisOf(from), epochMillisOf(lastAt), epochMillisOf(lastAt), lastKey, page},
                               [&](const Row &row) {
                                   ++rows;
                                   lastAt = fromEpochMillis(row.integer(0));
                                   lastKey = row.text(1);
                                   read(lastAt, row.text(2), row.utf8(3));
                               }));
    }
    return {};
}

Result<QSet<QString>> AlertShadowStore::testedIntegrations(OrgId orgId, TimePoint since)
{
    QSet<QString> uids;
    TRY(m_database.forEach(
        u"SELECT integration_uid FROM alert_outbox WHERE org_id = ? AND decided_at >= ? AND kind = 'test' AND state = 'sent'"_s,
        {orgId, epochMillisOf(since)}, [&](const Row &row) { uids.insert(row.text(0)); }));
    return uids;
}

} // namespace mdash
