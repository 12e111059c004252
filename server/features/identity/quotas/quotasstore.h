#pragma once

#include "features/identity/quotas/quota.h"
#include "platform/storage/database.h"

namespace mdash {

/// Rows of quota, and counts of what quotas limit.
class QuotasStore
{
public:
    explicit QuotasStore(Database &database) : m_database(database) {}

    /// The limits that @p owner has instead of the settings', by target.
    [[nodiscard]] Result<QMap<QString, qint64>> limitsOf(const QuotaOwner &owner);
    Result<void> setLimit(const QuotaOwner &owner, const QString &target, qint64 limit);
    /// How many things of the kind @p target there are; 0 for a kind that this release does not have.
    [[nodiscard]] Result<qint64> used(const QuotaOwner &owner, const QString &target);
    [[nodiscard]] Result<bool> exists(const QuotaOwner &owner);

private:
    Database &m_database;
};

} // namespace mdash
