#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Creates the SQLite file of @p target with what provisioning can read or change in one snapshot of @p source. Histories are left out.
[[nodiscard]] Result<void> copyForPlan(Database &source, const DatabaseOptions &target);

} // namespace mdash
