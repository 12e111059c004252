#pragma once

#include "features/dashboards/content/contentcatalogue.h"
#include "features/identity/permissions/permissionsservice.h"

#include <map>
#include <set>

namespace mdash {

/// A folder or a dashboard, and the caller's permission on it.
struct ContentPermission
{
    qint64 id = 0;
    QString uid, title;
    Right permission = Right::None;
};
using ContentPermissions = std::map<qint64, ContentPermission>; // by id; missing objects are omitted

/// Permissions for objects that belong to a dashboard or a folder. A call costs two statements, regardless of the number of objects. One
/// per worker.
class ContentPermissionsService
{
public:
    ContentPermissionsService(ContentStore &content, ContentCatalogue &catalogue, PermissionsService &permissions)
        : m_content(content), m_catalogue(catalogue), m_permissions(permissions)
    {}

    [[nodiscard]] Result<ContentPermissions> dashboards(const Principal &caller, const std::set<qint64> &ids);
    /// Finds the dashboard by @p uid, or by @p id if the uid is empty. Returns the id 0 if it does not exist.
    [[nodiscard]] Result<ContentPermission> dashboard(const Principal &caller, const QString &uid, qint64 id = 0);
    /// The folders in @p ids, or all folders. Includes General with the id 0.
    [[nodiscard]] Result<ContentPermissions> folders(const Principal &caller, const std::optional<std::set<qint64>> &ids = {});

private:
    using Collect = std::function<void(const OrgContent &, const CallerRights &, ContentPermissions &)>;
    Result<ContentPermissions> collected(const Principal &caller, const Collect &collect);

    ContentStore &m_content;
    ContentCatalogue &m_catalogue;
    PermissionsService &m_permissions;
};

} // namespace mdash
