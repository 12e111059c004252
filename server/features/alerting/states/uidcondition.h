#pragma once

#include "platform/storage/database.h"

#include <bit>

namespace mdash {

/// Returns " AND column IN (…)" and appends @p uids to @p values. Returns no condition if they are so many that a scan is cheaper, so the
/// caller must expect other rows too. The list is padded, so that few statements are prepared.
[[nodiscard]] inline QString narrowToUids(const QString &column, const QStringList &uids, SqlValues &values)
{
    constexpr std::size_t minUids = 8, maxUids = 4'096;
    const std::size_t padded = std::bit_ceil(std::max(minUids, static_cast<std::size_t>(uids.size())));
    if (padded > maxUids)
        return {};
    const QStringList placeholders(static_cast<qsizetype>(padded), QStringLiteral("?"));
    for (qsizetype i = 0; i < placeholders.size(); ++i)
        values.emplace_back(uids.value(i));
    return QStringLiteral(" AND %1 IN (%2)").arg(column, placeholders.join(u','));
}

} // namespace mdash
