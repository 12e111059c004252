#pragma once

#include "api/codec/described.h"

#include <QString>
#include <QStringList>

#include <optional>
#include <vector>

namespace mdash {

struct PanelHit
{
    qint64 id = 0; // 0 if the stored panel has none
    QString title;
    friend bool operator==(const PanelHit &, const PanelHit &) = default;
};
template<>
inline constexpr auto members<PanelHit> = MemberList{member("id", &PanelHit::id), member("title", &PanelHit::title)};

/// An element of GET /api/search.
struct ContentHit
{
    qint64 id = 0;
    QString uid, title;
    QString uri; // as in Grafana's search API
    QString url; // path of the page
    QString slug;
    QString type;
    QStringList tags;
    bool isStarred = false;
    std::optional<qint64> folderId; // this field and the next three are absent at the top level
    std::optional<QString> folderUid, folderTitle, folderUrl;
    qint64 sortMeta = 0;
    bool isDeleted = false;
    std::vector<PanelHit> panels{}; // only with panelTitleSearch
    friend bool operator==(const ContentHit &, const ContentHit &) = default;
};
template<>
inline constexpr auto members<ContentHit> = MemberList{member("id", &ContentHit::id),
                                                       member("uid", &ContentHit::uid),
                                                       member("title", &ContentHit::title),
                                                       member("uri", &ContentHit::uri),
                                                       member("url", &ContentHit::url),
                                                       member("slug", &ContentHit::slug),
                                                       member("type", &ContentHit::type, "dash-folder|dash-db"),
                                                       member("tags", &ContentHit::tags),
                                                       member("isStarred", &ContentHit::isStarred),
                                                       member("folderId", &ContentHit::folderId),
                                                       member("folderUid", &ContentHit::folderUid),
                                                       member("folderTitle", &ContentHit::folderTitle),
                                                       member("folderUrl", &ContentHit::folderUrl),
                                                       member("sortMeta", &ContentHit::sortMeta),
                                                       member("isDeleted", &ContentHit::isDeleted),
                                                       sparse("panels", &ContentHit::panels)};

struct AnnotationPermissions
{
    bool canAdd = false, canEdit = false, canDelete = false;
    friend bool operator==(const AnnotationPermissions &, const AnnotationPermissions &) = default;
};
template<>
inline constexpr auto members<AnnotationPermissions> =
    MemberList{member("canAdd", &AnnotationPermissions::canAdd), member("canEdit", &AnnotationPermissions::canEdit),
               member("canDelete", &AnnotationPermissions::canDelete)};

struct AnnotationsPermissions
{
    AnnotationPermissions dashboard, organization;
    friend bool operator==(const AnnotationsPermissions &, const AnnotationsPermissions &) = default;
};
template<>
inline constexpr auto members<AnnotationsPermissions> =
    MemberList{member("dashboard", &AnnotationsPermissions::dashboard), member("organization", &AnnotationsPermissions::organization)};

/// A dashboard's metadata, and what the caller may do with the dashboard.
struct DashboardMeta
{
    QString type = QStringLiteral("db");
    bool isStarred = false, canSave = false, canEdit = false, canAdmin = false, canStar = false, canDelete = false;
    QString slug;
    QString url; // path of the page
    QString expires, created, updated; // ISO 8601
    QString updatedBy, createdBy; // logins
    int version = 0;
    bool hasAcl = false, isFolder = false;
    qint64 folderId = 0; // 0 at the top level
    QString folderUid, folderTitle, folderUrl;
    bool provisioned = false;
    QString provisionedExternalId; // the provisioning file
    QString storedVersion; // the dialect, if the dashboard is stored in schema v2
    QString apiVersion; // the requested version
    AnnotationsPermissions annotationsPermissions;
    std::optional<qint64> staleForSeconds; // age of the cached copy, while the database is unavailable
    bool hasPublicDashboard = false;
    QString publicDashboardUid;
    bool publicDashboardEnabled = false;
    friend bool operator==(const DashboardMeta &, const DashboardMeta &) = default;
};
template<>
inline constexpr auto members<DashboardMeta> = MemberList{member("type", &DashboardMeta::type),
                                                          member("isStarred", &DashboardMeta::isStarred),
                                                          member("canSave", &DashboardMeta::canSave),
                                                          member("canEdit", &DashboardMeta::canEdit),
                                                          member("canAdmin", &DashboardMeta::canAdmin),
                                                          member("canStar", &DashboardMeta::canStar),
                                                          member("canDelete", &DashboardMeta::canDelete),
                                                          member("slug", &DashboardMeta::slug),
                                                          member("url", &DashboardMeta::url),
                                                          member("expires", &DashboardMeta::expires),
                                                          member("created", &DashboardMeta::created),
                                                          member("updated", &DashboardMeta::updated),
                                                          member("updatedBy", &DashboardMeta::updatedBy),
                                                          member("createdBy", &DashboardMeta::createdBy),
                                                          member("version", &DashboardMeta::version),
                                                          member("hasAcl", &DashboardMeta::hasAcl),
                                                          member("isFolder", &DashboardMeta::isFolder),
                                                          member("folderId", &DashboardMeta::folderId),
                                                          member("folderUid", &DashboardMeta::folderUid),
                                                          member("folderTitle", &DashboardMeta::folderTitle),
                                                          member("folderUrl", &DashboardMeta::folderUrl),
                                                          member("provisioned", &DashboardMeta::provisioned),
                                                          member("provisionedExternalId", &DashboardMeta::provisionedExternalId),
                                                          sparse("storedVersion", &DashboardMeta::storedVersion),
                                                          sparse("apiVersion", &DashboardMeta::apiVersion),
                                                          member("annotationsPermissions", &DashboardMeta::annotationsPermissions),
                                                          member("staleForSeconds", &DashboardMeta::staleForSeconds),
                                                          member("hasPublicDashboard", &DashboardMeta::hasPublicDashboard),
                                                          member("publicDashboardUid", &DashboardMeta::publicDashboardUid),
                                                          member("publicDashboardEnabled", &DashboardMeta::publicDashboardEnabled)};

/// GET /api/dashboards/uid/:uid.
struct DashboardReport
{
    DashboardMeta meta;
    RawJson dashboard; // as it was saved
};
template<>
inline constexpr auto members<DashboardReport> =
    MemberList{member("meta", &DashboardReport::meta), member("dashboard", &DashboardReport::dashboard)};

/// POST /api/dashboards/db.
struct DashboardToSave
{
    RawJson dashboard;
    std::optional<QString> folderUid;
    bool overwrite = false;
    QString message; // version message
};
template<>
inline constexpr auto members<DashboardToSave> =
    MemberList{member("dashboard", &DashboardToSave::dashboard), member("folderUid", &DashboardToSave::folderUid),
               member("overwrite", &DashboardToSave::overwrite), member("message", &DashboardToSave::message)};

/// An input of an exported dashboard, and its value on this server.
struct DashboardInput
{
    QString name, type, pluginId, value;
};
template<>
inline constexpr auto members<DashboardInput> =
    MemberList{member("name", &DashboardInput::name), member("type", &DashboardInput::type), member("pluginId", &DashboardInput::pluginId),
               member("value", &DashboardInput::value)};

/// POST /api/dashboards/import.
struct DashboardToImport
{
    RawJson dashboard;
    std::optional<QString> folderUid;
    bool overwrite = false;
    std::vector<DashboardInput> inputs;
};
template<>
inline constexpr auto members<DashboardToImport> =
    MemberList{member("dashboard", &DashboardToImport::dashboard), member("folderUid", &DashboardToImport::folderUid),
               member("overwrite", &DashboardToImport::overwrite), member("inputs", &DashboardToImport::inputs)};

/// An element of GET /api/datasources.
struct DataSourceReport
{
    QString uid, name, type;
    bool isDefault = false;
};
template<>
inline constexpr auto members<DataSourceReport> =
    MemberList{member("uid", &DataSourceReport::uid), member("name", &DataSourceReport::name), member("type", &DataSourceReport::type),
               member("isDefault", &DataSourceReport::isDefault)};

} // namespace mdash
