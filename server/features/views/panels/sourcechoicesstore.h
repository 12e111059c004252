#pragma once

#include "base/id.h"
#include "platform/storage/database.h"

namespace mdash {

/// Accesses the table source_choice.
class SourceChoicesStore
{
public:
    explicit SourceChoicesStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::optional<QString>> find(DashboardId id);
    Result<void> put(OrgId orgId, DashboardId id, const QString &json);

private:
    Database &m_database;
};

} // namespace mdash
