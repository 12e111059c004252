#pragma once

#include "features/library/libraryelement.h"
#include "platform/storage/conditions.h"

namespace mdash {

/// Rows of library_element and library_connection.
class LibraryStore
{
public:
    explicit LibraryStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::vector<LibraryElement>> search(OrgId orgId, const LibrarySearch &wanted);
    [[nodiscard]] Result<qint64> count(OrgId orgId, const LibrarySearch &wanted);
    /// Of the panels among @p uids.
    [[nodiscard]] Result<std::vector<LibraryVersion>> versions(OrgId orgId, const QStringList &uids);
    /// By uid.
    [[nodiscard]] Result<std::map<std::string, std::string, std::less<>>> models(OrgId orgId, const std::vector<LibraryVersion> &versions);

    /// Both fail with Conflict if the uid, or the name in its folder, is taken.
    Result<void> insert(OrgId orgId, const LibraryElement &element, UserId by);
    /// False if the stored version is another.
    Result<bool> update(const LibraryElement &element, UserId by);
    Result<void> remove(qint64 id);

    [[nodiscard]] Result<qint64> countInFolder(OrgId orgId, const QString &folderUid);
    /// Names of the first ten that dashboards show.
    [[nodiscard]] Result<std::vector<QString>> usedInFolder(OrgId orgId, const QString &folderUid);
    Result<void> removeInFolder(OrgId orgId, const QString &folderUid);

    [[nodiscard]] Result<std::vector<LibraryConnection>> connections(OrgId orgId, const QString &uid);
    /// Uid and folder id of those among @p uids that are in a folder, and to which @p dashboard has no connection from @p version on.
    [[nodiscard]] Result<std::vector<std::pair<QString, FolderId>>> unconnected(OrgId orgId, DashboardId dashboard, int version,
                                                                                const QStringList &uids);
    Result<void> connect(OrgId orgId, DashboardId dashboard, int version, const QStringList &uids);

private:
    [[nodiscard]] SqlConditions conditionsOf(OrgId orgId, const LibrarySearch &wanted) const;

    Database &m_database;
};

} // namespace mdash
