#pragma once

#include "api/codec/described.h"

#include <QString>

#include <map>
#include <optional>

namespace mdash {

/// An element of GET /api/dashboards/uid/:uid/versions. `data` is present when a single version is requested.
struct DashboardRevision
{
    int version = 0;
    QString created; // ISO 8601
    QString createdBy, message;
    std::optional<RawJson> data;
};
template<>
inline constexpr auto members<DashboardRevision> =
    MemberList{member("version", &DashboardRevision::version), member("created", &DashboardRevision::created),
               member("createdBy", &DashboardRevision::createdBy), member("message", &DashboardRevision::message),
               member("data", &DashboardRevision::data)};

/// An element of GET /api/dashboards/uid/:uid/permissions: the permission of a user, a team or a role.
struct DashboardGrant
{
    QString userLogin, team, role;
    int permission = 0; // 1 view, 2 edit, 4 admin
    bool inherited = false;
    qint64 userId = 0, teamId = 0;
};
template<>
inline constexpr auto members<DashboardGrant> =
    MemberList{sparse("userLogin", &DashboardGrant::userLogin), sparse("team", &DashboardGrant::team),
               sparse("role", &DashboardGrant::role),           member("permission", &DashboardGrant::permission),
               sparse("inherited", &DashboardGrant::inherited), sparse("userId", &DashboardGrant::userId),
               sparse("teamId", &DashboardGrant::teamId)};

/// POST /api/folders.
struct CreateFolderRequest
{
    QString uid, title, parentUid;
};
template<>
inline constexpr auto members<CreateFolderRequest> =
    MemberList{member("uid", &CreateFolderRequest::uid), member("title", &CreateFolderRequest::title),
               sparse("parentUid", &CreateFolderRequest::parentUid)};

/// GET and PUT /api/folders/:uid.
struct FolderTitle
{
    QString title;
    int version = 0;
};
template<>
inline constexpr auto members<FolderTitle> = MemberList{member("title", &FolderTitle::title), member("version", &FolderTitle::version)};

/// GET /api/folders/:uid/counts: the folder's contents, at any depth.
struct FolderContent
{
    qint64 folders = 0, dashboards = 0, libraryPanels = 0, alertRules = 0;
};
template<>
inline constexpr auto members<FolderContent> =
    MemberList{member("folder", &FolderContent::folders), member("dashboard", &FolderContent::dashboards),
               member("librarypanel", &FolderContent::libraryPanels), member("alertrule", &FolderContent::alertRules)};

/// An element of GET /api/datasources.
struct ListedSource
{
    QString uid, name, type, typeName, url;
    bool isDefault = false;
    bool readOnly = false; // provisioned
    RawJson jsonData;
    friend bool operator==(const ListedSource &, const ListedSource &) = default;
};
template<>
inline constexpr auto members<ListedSource> =
    MemberList{member("uid", &ListedSource::uid),           member("name", &ListedSource::name),
               member("type", &ListedSource::type),         sparse("typeName", &ListedSource::typeName),
               member("url", &ListedSource::url),           member("isDefault", &ListedSource::isDefault),
               member("readOnly", &ListedSource::readOnly), member("jsonData", &ListedSource::jsonData)};

} // namespace mdash
