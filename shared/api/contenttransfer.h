#pragma once

#include "api/content.h"

namespace mdash {

/// A permission that names its grantee, because ids mean nothing in another organisation or cluster.
struct ExportedGrant
{
    QString kind;
    QString name; // for a user, the login
    QString email{}; // of a user; if set, it must match too
    QString permission{};
    bool isInherited = false; // from a folder or from a role's default; it is imported only at the top level
};
template<>
inline constexpr auto members<ExportedGrant> =
    MemberList{member("kind", &ExportedGrant::kind, "role|team|user|serviceAccount"), member("name", &ExportedGrant::name),
               sparse("email", &ExportedGrant::email), member("permission", &ExportedGrant::permission, "View|Edit|Admin"),
               sparse("inherited", &ExportedGrant::isInherited)};

struct ExportedAccess
{
    std::optional<std::vector<ExportedGrant>> permissions{}; // absent if they are unknown
    bool hasRolesOnly = false; // the exporting user could not read the permissions of users and teams
    bool usesDefaults = false; // not from an export: it gets the permissions of any new folder or dashboard
};
template<>
inline constexpr auto members<ExportedAccess> =
    MemberList{member("permissions", &ExportedAccess::permissions), sparse("rolesOnly", &ExportedAccess::hasRolesOnly),
               sparse("defaultPermissions", &ExportedAccess::usesDefaults)};

struct ExportedFolder : ExportedAccess
{
    QString uid{}, title{}, description{};
    QString parentUid{}; // a folder that is listed earlier, or empty
};
template<>
inline constexpr auto members<ExportedFolder> = MemberList{member("uid", &ExportedFolder::uid), member("title", &ExportedFolder::title),
                                                           sparse("description", &ExportedFolder::description),
                                                           sparse("parentUid", &ExportedFolder::parentUid), members<ExportedAccess>};

/// It has the permissions of its folder.
struct ExportedLibraryPanel
{
    QString uid, name, folderUid;
    RawJson model;
};
template<>
inline constexpr auto members<ExportedLibraryPanel> =
    MemberList{member("uid", &ExportedLibraryPanel::uid), member("name", &ExportedLibraryPanel::name),
               sparse("folderUid", &ExportedLibraryPanel::folderUid), member("model", &ExportedLibraryPanel::model)};

struct ExportedDashboard : ExportedAccess
{
    QString uid{}, title{}; // they override those in `dashboard`
    QString folderUid{};
    std::vector<QString> libraryPanelUids{}; // for clients that import one dashboard at a time
    std::vector<DashboardInput> inputs{}; // values for `__inputs`
    RawJson dashboard{};
};
template<>
inline constexpr auto members<ExportedDashboard> = MemberList{member("uid", &ExportedDashboard::uid),
                                                              member("title", &ExportedDashboard::title),
                                                              sparse("folderUid", &ExportedDashboard::folderUid),
                                                              members<ExportedAccess>,
                                                              sparse("libraryPanelUids", &ExportedDashboard::libraryPanelUids),
                                                              sparse("inputs", &ExportedDashboard::inputs),
                                                              sparse("dashboard", &ExportedDashboard::dashboard)};

struct ExportedDataSource
{
    std::string uid, name, type;
    std::optional<std::string> mapTo{}; // for an import: the uid to use instead; empty leaves the references as they are
};
template<>
inline constexpr auto members<ExportedDataSource> =
    MemberList{member("uid", &ExportedDataSource::uid), sparse("name", &ExportedDataSource::name),
               sparse("type", &ExportedDataSource::type), member("mapTo", &ExportedDataSource::mapTo)};

/// GET /api/content/export.
struct ContentExport
{
    std::vector<ExportedFolder> folders{};
    std::vector<ExportedLibraryPanel> libraryPanels{};
    std::vector<ExportedDashboard> dashboards{};
    std::vector<ExportedDataSource> dataSources{};
};
template<>
inline constexpr auto members<ContentExport> =
    MemberList{sparse("folders", &ContentExport::folders), sparse("libraryPanels", &ContentExport::libraryPanels),
               sparse("dashboards", &ContentExport::dashboards), sparse("dataSources", &ContentExport::dataSources)};

struct ImportAccessOptions
{
    bool skipsMissingGrantees = false; // import the other permissions instead of closing the item
    bool allowsWiderAccess = false; // accept that existing permissions let more people read an item than at its origin
    bool ignoresPermissions = false; // as `defaultPermissions` on every item
};
template<>
inline constexpr auto members<ImportAccessOptions> = MemberList{sparse("skipMissingGrantees", &ImportAccessOptions::skipsMissingGrantees),
                                                                sparse("allowWiderAccess", &ImportAccessOptions::allowsWiderAccess),
                                                                sparse("ignorePermissions", &ImportAccessOptions::ignoresPermissions)};

/// POST /api/content/import and POST /api/content/import/preview.
struct ContentImport : ContentExport, ImportAccessOptions
{
    QString folderUid{}; // the destination; empty for the top level
    bool overwrite = false; // replace existing dashboards, which keep their folder and permissions
};
template<>
inline constexpr auto members<ContentImport> =
    MemberList{members<ContentExport>, members<ImportAccessOptions>, sparse("folderUid", &ContentImport::folderUid),
               sparse("overwrite", &ContentImport::overwrite)};

struct ImportedItem
{
    QString kind; // folder, libraryPanel or dashboard
    QString uid, title; // as in the request
    QString result{}; // created, replaced, exists or failed
    QString importedUid{};
    bool isClosed = false; // its permissions could not be mapped, so it got none
    UserTextList notes{}; // for a failed item, the error
};
template<>
inline constexpr auto members<ImportedItem> = MemberList{member("kind", &ImportedItem::kind),
                                                         member("uid", &ImportedItem::uid),
                                                         member("title", &ImportedItem::title),
                                                         member("result", &ImportedItem::result),
                                                         sparse("importedUid", &ImportedItem::importedUid),
                                                         sparse("closed", &ImportedItem::isClosed),
                                                         sparse("notes", &ImportedItem::notes)};

struct ContentImportResult
{
    std::vector<ImportedItem> items; // without the folders whose contents all exist elsewhere
    int failed = 0;
};
template<>
inline constexpr auto members<ContentImportResult> =
    MemberList{member("items", &ContentImportResult::items), member("failed", &ContentImportResult::failed)};

} // namespace mdash
