#pragma once

#include "base/id.h"
#include "features/views/panels/panelsources.h"
#include "platform/storage/database.h"

namespace mdash {

/// Accesses the table source_choice, and reads former_source.
class SourceChoicesStore
{
public:
    explicit SourceChoicesStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::optional<QString>> find(DashboardId id);
    Result<void> put(OrgId orgId, DashboardId id, const QString &json);
    /// The data sources as they were before they were deleted or renamed, at or after @p since, in database ms.
    [[nodiscard]] Result<std::vector<DataSourceEntry>> formerSources(OrgId orgId, qint64 since);

private:
    Database &m_database;
};

} // namespace mdash
