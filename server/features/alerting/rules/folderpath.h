#pragma once

#include "base/error.h"
#include "model/principal.h"

#include <QStringList>

namespace mdash {

class FoldersService;

/// The titles in `Teams/Payments`, as files name a folder. `\/` is a slash in a title.
[[nodiscard]] QStringList splitFolderPath(const QString &path);
[[nodiscard]] QString joinFolderPath(QStringList titles);

/// Where the folder that a file names is, or will be.
struct FolderPlace
{
    QString uid; // of the deepest folder that exists; empty for the top
    QStringList missing; // titles of the folders to create below it
};

/// Creates the missing folders, the last one with @p uid unless that is empty. Returns the uid of the folder that @p place names.
[[nodiscard]] Result<QString> createMissingFolders(FoldersService &folders, const Principal &caller, FolderPlace place, const QString &uid);

} // namespace mdash
