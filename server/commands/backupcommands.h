#pragma once

#include "runtime/nodeoptions.h"

namespace mdash {

struct MadeBackup
{
    QString sha256; // in hex
    bool isSaved = false; // of a pipe, only its reader knows that
};

/// These implement `backup` and `restore`, and print their progress and result.
[[nodiscard]] Result<MadeBackup> backUpDatabase(const NodeOptions &options, const QString &path);
/// Adds a dated backup to @p directory. Once that is verified, deletes the older ones beyond @p keep.
[[nodiscard]] Result<MadeBackup> backUpInTurn(const NodeOptions &options, const QString &directory, int keep);
[[nodiscard]] Result<void> restoreDatabase(const NodeOptions &options, const QString &path, const QString &by);

} // namespace mdash
