#pragma once

#include <QString>

// SQL that the queues of alert groups and of notifications share.

namespace mdash::queuesql {

/// Selects @p columns from the first @p limit rows of the query @p rows, which also has the columns org_id, target and due_at.
/// Organisations take turns, and so do the targets of each organisation. Within a turn, the shortest queue comes first, because the caller
/// may start again before the turn is over.
[[nodiscard]] inline QString inTurns(const QString &columns, const QString &rows, int limit)
{
    return QStringLiteral("SELECT %1 FROM (SELECT t.*, ROW_NUMBER() OVER (PARTITION BY org_id ORDER BY turn, backlog, due_at) AS org_turn"
                          " FROM (SELECT r.*, ROW_NUMBER() OVER (PARTITION BY org_id, target ORDER BY due_at) AS turn,"
                          " COUNT(*) OVER (PARTITION BY org_id, target) AS backlog FROM (%2) r) t WHERE turn <= %3) o"
                          " ORDER BY org_turn, backlog, due_at LIMIT %3")
        .arg(columns, rows, QString::number(limit));
}

/// For a condition beside a list of primary keys. Statistics from before an alert storm would make the database prefer the index of
/// @p condition, and read the whole queue for each batch.
[[nodiscard]] inline QString withoutIndex(const QString &condition)
{
    return QStringLiteral("(CASE WHEN %1 THEN 1 ELSE 0 END) = 1").arg(condition);
}

} // namespace mdash::queuesql
