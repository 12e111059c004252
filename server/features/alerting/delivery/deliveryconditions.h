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

// The terms of api/alerting/hastatus.h.

inline const QString isReplacedUnconfirmed = QStringLiteral("(o.state = 'superseded' AND o.amb > 0 AND o.attempt > 0)");
inline const QString isDue =
    QStringLiteral("(%1 AND (o.state NOT IN ('withheld', 'superseded') OR %2))").arg(isAboutAlerts, isReplacedUnconfirmed);
/// A node that did not know of another's notification has sent the same under a key of its own. Only a journal brings the two together.
inline const QString hasTwin = QStringLiteral(
    "(o.from_journal = 1 AND o.state = 'sent' AND o.kind <> 'repeat' AND EXISTS (SELECT 1 FROM alert_outbox p WHERE p.group_id = o.group_id"
    " AND p.integration_uid = o.integration_uid AND p.state = 'sent' AND p.decided_by <> o.decided_by AND p.kind = o.kind"
    " AND p.tells = o.tells AND p.firing = o.firing AND p.resolved = o.resolved"
    " AND (p.from_journal = 0 OR p.decided_at < o.decided_at OR (p.decided_at = o.decided_at AND p.nkey < o.nkey))"
    " AND p.decided_at BETWEEN o.decided_at - 600000 AND o.decided_at + 600000 AND NOT EXISTS (SELECT 1 FROM alert_outbox q"
    " WHERE q.group_id = o.group_id AND q.integration_uid = o.integration_uid AND q.tells <> o.tells"
    " AND (q.decided_at BETWEEN p.decided_at AND o.decided_at OR q.decided_at BETWEEN o.decided_at AND p.decided_at))))");
inline const QString isRepeated =
    QStringLiteral("((SELECT COUNT(*) FROM alert_attempt a WHERE a.nkey = o.nkey AND a.outcome = 'delivered') > 1 OR %1)").arg(hasTwin);
/// An attempt may have arrived, and the receiver got another attempt or the notification that replaced this one.
inline const QString mayBeRepeated =
    QStringLiteral("(%1 OR (SELECT COUNT(*) FROM alert_attempt a WHERE a.nkey = o.nkey AND a.outcome IN ('unsure', 'lost')"
                   " AND EXISTS (SELECT 1 FROM alert_attempt b WHERE b.nkey = a.nkey AND (b.fence <> a.fence OR b.attempt <> a.attempt)"
                   " AND b.outcome IN ('delivered', 'unsure', 'lost', 'rejected'))) > 0)")
        .arg(isReplacedUnconfirmed);
inline const QString isLate =
    QStringLiteral("(o.state = 'sent' AND (o.finished_at > %1 + 60000 OR (o.due_at > 0 AND o.finished_at > o.due_at + 60000)))")
        .arg(waitingSince);
inline const QString isUndelivered = QStringLiteral("o.state IN ('dead', 'unknown')");

} // namespace mdash::outboxsql
