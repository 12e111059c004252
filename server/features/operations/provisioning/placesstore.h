#pragma once

#include "base/id.h"
#include "platform/storage/database.h"

#include <QStringList>

namespace mdash {

/// How provisioning files name a folder.
struct FolderName
{
    QStringList titles; // from the top level down
    QString uid{}; // if set, it alone identifies the folder
    bool isForRules = false; // then `titles` holds the text of the file, and how it is read
};

/// Rows of provisioned_folder, and the places in dashboard_provisioning.
class PlacesStore
{
public:
    explicit PlacesStore(Database &database) : m_database(database) {}

    struct Remembered
    {
        FolderId id; // outlasts a change of the uid, and the trash
        bool isFlattened = false;
    };
    [[nodiscard]] Result<std::optional<Remembered>> folder(OrgId orgId, const FolderName &name);
    Result<void> remember(OrgId orgId, const FolderName &name, const Remembered &folder);
    [[nodiscard]] Result<bool> isRememberedForRules(OrgId orgId, FolderId id);
    [[nodiscard]] Result<bool> hasFlattened();

    struct Placed
    {
        DashboardId id;
        QString provider, path, checksum; // empty unless it is provisioned
        QString place; // empty if none was recorded with the last write
        QString folderUid, uid, title;
    };
    [[nodiscard]] Result<std::optional<Placed>> dashboard(OrgId orgId, const QString &uid);
    /// The provisioned dashboards, and those that were released to users.
    [[nodiscard]] Result<std::vector<Placed>> fromFiles(OrgId orgId);
    /// The provider's dashboards whose last write recorded no place.
    [[nodiscard]] Result<std::vector<Placed>> withoutPlace(OrgId orgId, const QString &provider);
    Result<void> setPlace(DashboardId id, const QString &place);

private:
    Database &m_database;
};

} // namespace mdash
