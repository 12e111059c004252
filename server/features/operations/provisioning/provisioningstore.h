#pragma once

#include "features/datasources/datasources/datasource.h"
#include "platform/storage/database.h"

namespace mdash {

/// The row of provisioning_state, and rows of prunable_source.
class ProvisioningStore
{
public:
    explicit ProvisioningStore(Database &database) : m_database(database) {}

    /// The set of files that was applied last.
    struct Applied
    {
        QString hash; // of the files' print, 64 hexadecimal digits; empty if none was
        bool hasDeleted = false; // also what they no longer name
    };
    [[nodiscard]] Result<Applied> applied();
    /// Inside a transaction that the caller guards.
    Result<void> record(const Applied &applied);

    struct Prunable
    {
        DataSourceId id{};
        OrgId orgId{};
        friend auto operator<=>(const Prunable &, const Prunable &) = default;
    };
    /// In order.
    [[nodiscard]] Result<std::vector<Prunable>> prunable();
    Result<void> setPrunable(const std::vector<Prunable> &sources);
    /// Whether any data source is prunable or read-only. Other provisioned ones cannot be told from those of users.
    [[nodiscard]] Result<bool> hasProvisionedSources();
    /// Sets whether users may save the dashboards of @p provider.
    Result<void> allowChanges(OrgId orgId, const QString &provider, bool allows);

private:
    Database &m_database;
};

} // namespace mdash
