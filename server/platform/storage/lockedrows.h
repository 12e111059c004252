#pragma once

#include "platform/storage/batchwrite.h"

#include <set>

namespace mdash {

/// Those of @p keys whose rows another transaction has locked, without waiting for them. A lock on the whole table locks no row.
[[nodiscard]] inline Result<std::set<std::string>> lockedRows(Database &database, const QString &table, const QString &keyColumn,
                                                              const SqlValues &keys)
{
    if (database.dialect().kind() == DatabaseKind::Sqlite || keys.empty())
        return {};
    return database.transact([&](Transaction &) -> Result<std::set<std::string>> {
        std::set<std::string> locked;
        const QString sql = QStringLiteral("SELECT %1 FROM %2 WHERE %1 IN %3").arg(keyColumn, table);
        TRY(selectByKeys(database, sql, {}, keys, [&](const Row &row) { locked.insert(row.utf8(0)); }));
        TRY(selectByKeys(database, sql + QStringLiteral(" {forupdate} {skiplocked}"), {}, keys,
                         [&](const Row &row) { locked.erase(row.utf8(0)); }));
        return locked;
    });
}

} // namespace mdash
