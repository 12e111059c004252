#pragma once

#include "features/dashboards/content/orgcontent.h"
#include "platform/storage/database.h"

#include <map>

namespace mdash {

/// Rows of `folder`.
class FoldersStore
{
public:
    explicit FoldersStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::optional<FolderEntry>> find(OrgId orgId, const QString &uid);
    [[nodiscard]] Result<std::optional<FolderEntry>> find(OrgId orgId, FolderId id);
    /// The oldest one with that title.
    [[nodiscard]] Result<std::optional<FolderEntry>> findByTitle(OrgId orgId, const QString &parentUid, const QString &title);
    /// The column title_number for @p folder: 0 unless another folder in its parent has its title.
    [[nodiscard]] Result<qint64> titleNumber(OrgId orgId, const FolderEntry &folder);
    /// The highest title_number of each parent and title in these parents.
    [[nodiscard]] Result<std::map<std::pair<QString, QString>, qint64>> titleNumbers(OrgId orgId, const SqlValues &parentUids);
    /// The folders from the root down to @p uid, itself last; empty for the root or an unknown folder.
    [[nodiscard]] Result<std::vector<FolderEntry>> path(OrgId orgId, const QString &uid);
    /// All folders beneath @p uid, nearest first, without itself.
    [[nodiscard]] Result<std::vector<FolderEntry>> descendants(OrgId orgId, const QString &uid);

    /// Fails with Conflict if the uid is taken. Times are the database's.
    [[nodiscard]] Result<FolderId> insert(OrgId orgId, const FolderEntry &folder, qint64 seq);
    /// Changes uid, title, description and parent if the stored version is @p expectedVersion; raises the version.
    /// Answers false if it is another.
    [[nodiscard]] Result<bool> update(OrgId orgId, const FolderEntry &folder, int expectedVersion, qint64 seq);
    /// What lies in the folder @p formerUid lies in @p uid from now on.
    Result<void> renameParent(OrgId orgId, const QString &formerUid, const QString &uid, qint64 seq);
    Result<void> remove(OrgId orgId, const SqlValues &ids);
    /// Login of each user that is one; for "created by".
    [[nodiscard]] Result<QHash<qint64, QString>> logins(const std::vector<UserId> &users);

private:
    Database &m_database;
};

} // namespace mdash
