#pragma once

#include "runtime/nodeoptions.h"

namespace mdash {

/// These implement `backup` and `restore`, and print their progress and result.
/// A backup into a pipe returns its SHA-256 in hex, because only the reader knows whether it was saved.
[[nodiscard]] Result<QString> backUpDatabase(const NodeOptions &options, const QString &path);
[[nodiscard]] Result<void> restoreDatabase(const NodeOptions &options, const QString &path, const QString &by);

} // namespace mdash
