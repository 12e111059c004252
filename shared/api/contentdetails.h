#pragma once

#include "api/described.h"

#include <QString>

#include <map>
#include <optional>

namespace mdash {

/// An element of GET /api/dashboards/uid/:uid/versions; one that is asked for alone has `data`.
struct DashboardRevision
{
    int version = 0;
    QString created; // ISO time
    QString createdBy, message;
    std::optional<RawJson> data;
};
template<>
inline constexpr auto members<DashboardRevision> =
    std::tuple{member("version", &DashboardRevision::version), member("created", &DashboardRevision::created),
               member("createdBy", &DashboardRevision::createdBy), member("message", &DashboardRevision::message),
               member("data", &DashboardRevision::data)};

/// An element of GET /api/dashboards/uid/:uid/permissions: of a user, a team or a role.
struct DashboardGrant
{
    QString userLogin, team, role;
    int permission = 0; // 1 view, 2 edit, 4 admin
    bool inherited = false;
};
template<>
inline constexpr auto members<DashboardGrant> =
    std::tuple{sparse("userLogin", &DashboardGrant::userLogin), sparse("team", &DashboardGrant::team),
               sparse("role", &DashboardGrant::role), member("permission", &DashboardGrant::permission),
               sparse("inherited", &DashboardGrant::inherited)};

/// POST /api/folders.
struct FolderToMake
{
    QString uid, title, parentUid;
};
template<>
inline constexpr auto members<FolderToMake> =
    std::tuple{member("uid", &FolderToMake::uid), member("title", &FolderToMake::title), sparse("parentUid", &FolderToMake::parentUid)};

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
    std::tuple{member("uid", &ListedSource::uid),           member("name", &ListedSource::name),
               member("type", &ListedSource::type),         sparse("typeName", &ListedSource::typeName),
               member("url", &ListedSource::url),           member("isDefault", &ListedSource::isDefault),
               member("readOnly", &ListedSource::readOnly), member("jsonData", &ListedSource::jsonData)};

} // namespace mdash
