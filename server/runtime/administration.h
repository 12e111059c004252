#pragma once

#include "features/signin/settings/signinsettingsstore.h"
#include "platform/storage/database.h"
#include "runtime/nodeoptions.h"

#include <QStringList>

namespace mdash {

/// The sign-in settings in @p database, which may have an older schema.
[[nodiscard]] Result<StoredMethods> storedSignInMethods(const NodeOptions &options, Database &database);

/// `migrate`: brings the schema to this release, waiting for a node that does so already.
[[nodiscard]] Result<void> migrateNow(const NodeOptions &options, const QString &by);
/// `migrate --dry-run`: the steps that did not run yet, one line each. Those that migrateNow() leaves to the nodes say when they run.
[[nodiscard]] Result<QStringList> pendingSteps(const NodeOptions &options);

/// The database that nodes work with. Fails with NotFound if it has no schema: whoever means such a one has most likely left out the
/// settings of his node.
[[nodiscard]] Result<std::unique_ptr<Database>> openServedDatabase(const NodeOptions &options);

} // namespace mdash
