#pragma once

#include <QString>

// The terms of api/alerting/deliverystatus.h as SQL conditions on `alert_outbox o`. Shared by totals, lists, actions and clean-up.

namespace mdash::outboxsql {

inline const QString isAboutAlerts = QStringLiteral("o.kind IN ('firing', 'resolved', 'repeat')");
inline const QString isPending = QStringLiteral("(o.state IN ('queued', 'claimed', 'sending') AND %1)").arg(isAboutAlerts);
inline const QString waitingSince = QStringLiteral("(CASE WHEN o.waiting_since > 0 THEN o.waiting_since ELSE o.decided_at END)");
inline const QString isOverdue =
    QStringLiteral("(%1 AND (o.last_error <> '' OR o.amb > 0 OR %2 < SCANNOW - 60000))").arg(isPending, waitingSince);
inline const QString isFailed =
    QStringLiteral("(o.state IN ('dead', 'unknown') AND %1 AND o.dismissed_at < o.finished_at AND NOT EXISTS (SELECT 1 FROM alert_outbox l"
                   " WHERE l.group_id = o.group_id AND l.integration_uid = o.integration_uid AND l.state = 'sent' AND l.seq > o.seq))")
        .arg(isAboutAlerts);
/// Lets the query use the index. An OR of the conditions above alone would scan all rows.
inline const QString isUnsent = QStringLiteral("o.state IN ('queued', 'claimed', 'sending', 'dead', 'unknown')");
/// Use with the conditions above. The `+ 0` keeps SQLite from scanning all rows of the organisation to avoid a sort.
inline const QString isOfOrganisation = QStringLiteral("o.org_id + 0 = ?");
inline const QString hasProblem = QStringLiteral("(%1 AND (%2 OR %3))").arg(isUnsent, isOverdue, isFailed);

} // namespace mdash::outboxsql
