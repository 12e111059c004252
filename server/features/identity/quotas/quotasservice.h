#pragma once

#include "features/identity/quotas/quotasstore.h"
#include "model/principal.h"

namespace mdash {

/// Rules of quotas. One per worker. While quotas are off, everything fits, and all else fails with NotFound
/// "Quotas not enabled".
class QuotasService
{
public:
    QuotasService(QuotasStore &store, const QuotaSettings &settings) : m_store(store), m_settings(settings) {}

    /// Every target of an organisation or a user, by name. NotFound if there is no such owner.
    [[nodiscard]] Result<std::vector<Quota>> of(const QuotaOwner &owner);
    /// Fails with NotFound for an unknown owner or target.
    Result<void> setLimit(const QuotaOwner &owner, const QString &target, qint64 limit);

    /// Fails with Forbidden "<target> Quota reached" if the caller's organisation, the caller or the server has no room for @p count more.
    [[nodiscard]] Result<void> requireRoom(const Principal &caller, const QString &target, qint64 count = 1);

private:
    [[nodiscard]] Result<void> requireOwner(const QuotaOwner &owner);
    [[nodiscard]] const QMap<QString, qint64> &limitsFor(const QuotaOwner &owner) const;
    [[nodiscard]] Result<Quota> find(const QuotaOwner &owner, const QString &target);

    QuotasStore &m_store;
    const QuotaSettings &m_settings;
};

} // namespace mdash
