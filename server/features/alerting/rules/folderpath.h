#pragma once

#include "base/error.h"
#include "features/dashboards/folders/folderrules.h"
#include "model/principal.h"

#include <QStringList>

namespace mdash {

class FoldersService;

/// The reverse of splitFolderPath().
[[nodiscard]] QString joinFolderPath(QStringList titles);

/// The existing or future location of a folder that a file names.
struct FolderPlace
{
    QString uid; // of the deepest existing folder; empty for the top level
    QStringList missing; // titles of the folders to create below it
};

/// Creates the missing folders, the last one with @p uid unless that is empty. Returns the UID of the folder that @p place names.
[[nodiscard]] Result<QString> createMissingFolders(FoldersService &folders, const Principal &caller, FolderPlace place, const QString &uid);

} // namespace mdash
