#pragma once

#include "runtime/nodeoptions.h"

namespace mdash {

/// These implement `backup` and `restore`, and print their progress and result.
[[nodiscard]] Result<void> backUpDatabase(const NodeOptions &options, const QString &path);
[[nodiscard]] Result<void> restoreDatabase(const NodeOptions &options, const QString &path, const QString &by);

} // namespace mdash
