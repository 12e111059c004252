#pragma once

#include "features/signin/settings/signinsettingsstore.h"
#include "platform/storage/database.h"
#include "runtime/nodeoptions.h"

namespace mdash {

/// The sign-in settings in @p database, which may have an older schema.
[[nodiscard]] Result<StoredMethods> storedSignInMethods(const NodeOptions &options, Database &database);

/// The database that nodes work with. Fails with NotFound if it has no schema: whoever means such a one has most likely left out the
/// settings of his node.
[[nodiscard]] Result<std::unique_ptr<Database>> openServedDatabase(const NodeOptions &options);

} // namespace mdash
