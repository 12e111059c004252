#pragma once

#include "features/content/contentcatalogue.h"
#include "features/permissions/permissionsservice.h"

#include <map>
#include <set>

namespace mdash {

/// A folder or a dashboard, and what the caller may do with it.
struct ContentRight
{
    qint64 id = 0;
    QString uid, title;
    Right right = Right::None;
};
using ContentRights = std::map<qint64, ContentRight>; // by id, without what is not there

/// Rights for what hangs on a dashboard or lies in a folder. A call costs two statements, for however many. One per worker.
class ContentRightsService
{
public:
    ContentRightsService(ContentStore &content, ContentCatalogue &catalogue, PermissionsService &permissions)
        : m_content(content), m_catalogue(catalogue), m_permissions(permissions)
    {}

    [[nodiscard]] Result<ContentRights> dashboards(const Principal &caller, const std::set<qint64> &ids);
    /// By @p uid, or by @p id if that is empty. The id of one that is not there is 0.
    [[nodiscard]] Result<ContentRight> dashboard(const Principal &caller, const QString &uid, qint64 id = 0);
    /// Those of @p ids, or all; and General as 0.
    [[nodiscard]] Result<ContentRights> folders(const Principal &caller, const std::optional<std::set<qint64>> &ids = {});

private:
    using Gather = std::function<void(const OrgContent &, const CallerRights &, ContentRights &)>;
    Result<ContentRights> gathered(const Principal &caller, const Gather &gather);

    ContentStore &m_content;
    ContentCatalogue &m_catalogue;
    PermissionsService &m_permissions;
};

} // namespace mdash
