#pragma once

#include "base/error.h"
#include "features/dashboards/content/orgcontent.h"

namespace mdash {

/// Stands for the root, where clients need a uid.
extern const QString generalFolderUid;
/// The uid that the database has for what a client calls @p wanted: the root's is empty.
[[nodiscard]] QString folderUidOf(const QString &wanted);

/// The refusals, with the `status` member that clients branch on.
[[nodiscard]] tl::unexpected<Error> folderNotFound();
[[nodiscard]] tl::unexpected<Error> folderChangedByOthers();
[[nodiscard]] tl::unexpected<Error> folderNameTaken();
[[nodiscard]] tl::unexpected<Error> folderUidTaken();

/// A conflict that the database reports is one of titles: uids are looked up before.
template<class T>
[[nodiscard]] Result<T> namingTheConflict(Result<T> done)
{
    if (!done && done.error().code == ErrorCode::Conflict && done.error().messageId.isEmpty())
        return folderNameTaken();
    return done;
}

/// @p title without white space around it. Fails with InvalidInput if nothing is left or it is too long.
[[nodiscard]] Result<QString> checkedFolderTitle(const QString &title);
/// Fails with InvalidInput for characters, lengths and names that no new folder may have.
[[nodiscard]] Result<void> checkFolderUid(const QString &uid);
/// How many levels the tree has whose top is @p top; @p beneath are all folders in it, parents first.
[[nodiscard]] std::size_t folderLevels(const FolderEntry &top, const std::vector<FolderEntry> &beneath);

/// Splits a folder path such as `Teams/Payments`, as files give it, into titles. `\/` is a slash within a title.
[[nodiscard]] QStringList splitFolderPath(const QString &path);

} // namespace mdash
