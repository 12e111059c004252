#pragma once

#include "api/contenttransfer.h"
#include "features/identity/permissions/securedobject.h"
#include "platform/storage/database.h"

namespace mdash {

/// Translates between grantees and the names that an export gives them.
class GranteeNamesStore
{
public:
    explicit GranteeNamesStore(Database &database) : m_database(database) {}

    [[nodiscard]] static ExportedGrant exported(const ObjectGrant &grant);
    /// Returns nothing unless exactly one grantee of the organisation has that name.
    [[nodiscard]] Result<std::optional<Grantee>> find(OrgId orgId, const ExportedGrant &grant);

private:
    Database &m_database;
};

} // namespace mdash
