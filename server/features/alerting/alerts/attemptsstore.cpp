#include "features/alerting/alerts/attemptsstore.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::map<QString, NewestAttempt>> AttemptsStore::newest(OrgId orgId, const NotificationDocument &document)
{
    constexpr qsizetype batchSize = 64;
    // A notification that cannot be sent at all, for example without a mail server, fails permanently without an attempt.
    static const QString sql =
        u"SELECT COALESCE(a.armed_at, 0), COALESCE(a.ended_at, o.decided_at), o.state, COALESCE(a.detail, o.last_error), a.reason,"
        " o.integration_uid FROM (SELECT ? AS uid%1) AS wanted JOIN alert_outbox o ON o.nkey = (SELECT nkey FROM alert_outbox n"
        " WHERE org_id = ? AND integration_uid = wanted.uid AND (state = 'dead' OR EXISTS (SELECT 1 FROM alert_attempt"
        " WHERE alert_attempt.nkey = n.nkey AND outcome <> 'settled')) ORDER BY decided_at DESC LIMIT 1)"
        " LEFT JOIN alert_attempt a ON a.nkey = o.nkey AND a.outcome <> 'settled'"
        " WHERE NOT EXISTS (SELECT 1 FROM alert_attempt l WHERE l.nkey = o.nkey AND l.outcome <> 'settled' AND l.fence > a.fence)"_s.arg(
            u" UNION ALL SELECT ?"_s.repeated(batchSize - 1));
    QStringList uids;
    for (const StoredContactPoint &point : document.contactPoints)
        std::ranges::transform(point.integrations, std::back_inserter(uids), &StoredIntegration::uid);
    std::map<QString, NewestAttempt> found;
    for (qsizetype first = 0; first < uids.size(); first += batchSize) {
        SqlValues values;
        for (qsizetype i = first; i < first + batchSize; ++i)
            values.emplace_back(uids.value(i));
        values.emplace_back(orgId);
        TRY(m_database.forEach(sql, values, [&](const Row &row) {
            const TimePoint endedAt = fromEpochMillis(row.integer(1)), at = row.integer(0) > 0 ? fromEpochMillis(row.integer(0)) : endedAt;
            found[row.text(5)] = {at, std::max(at, endedAt), row.text(2) == "sent"_L1, row.text(3), row.text(4)};
        }));
    }
    return found;
}

} // namespace mdash
