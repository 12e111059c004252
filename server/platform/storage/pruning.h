#pragma once

#include "platform/storage/database.h"

#include <QStringList>

// For jobs that remove old rows. They find the keys without locks, and delete by key. A DELETE with a subquery would read and lock the
// whole table on MariaDB.

namespace mdash {

/// Deletes the rows of @p table whose @p keys are returned by @p select, which needs a LIMIT. Returns their number.
[[nodiscard]] Result<qint64> deleteSelected(Database &database, const QString &table, const QStringList &keys, const QString &select,
                                            const SqlValues &values);

struct RowsToPrune
{
    QString table;
    QString condition; // it must not select from `table`
    SqlValues values{};
    QStringList keys{QStringLiteral("id")};
};

/// Deletes up to @p limit of @p rows, and spares those that cease to meet the condition meanwhile. Returns their number.
[[nodiscard]] Result<qint64> pruneRows(Database &database, const RowsToPrune &rows, qint64 limit);

} // namespace mdash
