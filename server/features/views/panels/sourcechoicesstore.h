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
    [[nodiscard]] Result<std::vector<FormerSource>> formerSources(OrgId orgId);

private:
    Database &m_database;
};

} // namespace mdash
