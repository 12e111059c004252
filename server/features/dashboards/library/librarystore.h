#pragma once

#include "features/dashboards/library/libraryelement.h"
#include "platform/storage/conditions.h"

namespace mdash {

/// Accesses the tables library_element and library_connection.
class LibraryStore
{
public:
    explicit LibraryStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::vector<LibraryElement>> search(OrgId orgId, const LibrarySearch &wanted);
    [[nodiscard]] Result<qint64> count(OrgId orgId, const LibrarySearch &wanted);
    /// The versions of the panels in @p uids.
    [[nodiscard]] Result<std::vector<LibraryVersion>> versions(OrgId orgId, const QStringList &uids);
    /// Keyed by uid.
    [[nodiscard]] Result<std::map<std::string, std::string, std::less<>>> models(OrgId orgId, const std::vector<LibraryVersion> &versions);

    /// insert() and update() fail with Conflict if the uid is in use, or the name is in use in the folder.
    Result<void> insert(OrgId orgId, const LibraryElement &element, UserId by);
    /// Returns false if the stored version differs.
    Result<bool> update(const LibraryElement &element, UserId by);
    /// As update(), in a transaction that publishes a `library` event for each dashboard that uses the element.
    Result<bool> updateAndPublish(OrgId orgId, const LibraryElement &element, UserId by);
    Result<void> remove(qint64 id);
    /// Keeps a copy for the dashboards in the trash that use the element. Its folder_id in trash_library_element is -1 - the folder's id,
    /// so that the copy is not taken for the contents of a deleted folder.
    Result<void> keepForTrash(OrgId orgId, const LibraryElement &element);
    /// Removes and returns that copy, unless its folder is gone. Call in a transaction.
    [[nodiscard]] Result<std::optional<LibraryElement>> takeKept(OrgId orgId, const QString &uid);

    [[nodiscard]] Result<qint64> countInFolders(OrgId orgId, const SqlValues &folderUids);
    /// The names of the first ten elements that dashboards use.
    [[nodiscard]] Result<std::vector<QString>> usedInFolders(OrgId orgId, const SqlValues &folderUids);
    Result<void> removeInFolders(OrgId orgId, const SqlValues &folderUids);

    [[nodiscard]] Result<std::vector<LibraryConnection>> connections(OrgId orgId, const QString &uid);
    /// The uid and folder id of each element in @p uids that is in a folder and has no connection to @p dashboard at @p version or later.
    [[nodiscard]] Result<std::vector<std::pair<QString, FolderId>>> unconnected(OrgId orgId, DashboardId dashboard, int version,
                                                                                const QStringList &uids);
    Result<void> connect(OrgId orgId, DashboardId dashboard, int version, const QStringList &uids);
    /// An expression for the number of dashboards in the trash that use the element `e`.
    [[nodiscard]] static QString trashCountSql();

private:
    [[nodiscard]] SqlConditions conditionsOf(OrgId orgId, const LibrarySearch &wanted) const;

    Database &m_database;
};

} // namespace mdash
