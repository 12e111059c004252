#include "features/alerting/alerts/attemptsstore.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::map<QString, NewestAttempt>> AttemptsStore::newest(OrgId orgId, const NotificationDocument &document)
{
    std::map<QString, NewestAttempt> found;
    for (const StoredContactPoint &point : document.contactPoints) {
        for (const StoredIntegration &integration : point.integrations) {
            // A notification that cannot be sent at all, for example without a mail server, fails permanently without an attempt.
            TRY(m_database.forEach(
                u"SELECT COALESCE(a.armed_at, 0), COALESCE(a.ended_at, o.decided_at), o.state, COALESCE(a.detail, o.last_error), a.reason"
                " FROM (SELECT nkey, state, decided_at, last_error FROM alert_outbox WHERE org_id = ? AND integration_uid = ?"
                " AND (state = 'dead' OR EXISTS (SELECT 1 FROM alert_attempt WHERE alert_attempt.nkey = alert_outbox.nkey"
                " AND outcome <> 'settled')) ORDER BY decided_at DESC LIMIT 1) AS o"
                " LEFT JOIN alert_attempt a ON a.nkey = o.nkey AND a.outcome <> 'settled' ORDER BY a.fence DESC LIMIT 1"_s,
                {orgId, integration.uid}, [&](const Row &row) {
                    const TimePoint endedAt = fromEpochMillis(row.integer(1)),
                                    at = row.integer(0) > 0 ? fromEpochMillis(row.integer(0)) : endedAt;
                    found[integration.uid] = {at, std::max(at, endedAt), row.text(2) == "sent"_L1, row.text(3), row.text(4)};
                }));
        }
    }
    return found;
}

} // namespace mdash
