#pragma once

#include "features/alerting/rules/alertrule.h"
#include "features/content/contentcatalogue.h"
#include "features/permissions/permissionsservice.h"

namespace mdash {

/// Folders as places of alert rules: who may see or change a folder's rules is who may so its dashboards. One per worker.
class RuleFolders
{
public:
    RuleFolders(ContentStore &content, ContentCatalogue &catalogue, PermissionsService &permissions)
        : m_content(content), m_catalogue(catalogue), m_permissions(permissions)
    {}

    struct Folder
    {
        QString uid, title;
    };
    /// Fails with NotFound, or with Forbidden without the right @p least.
    [[nodiscard]] Result<Folder> find(const Principal &caller, const QString &uidOrTitle, Right least);
    /// Fails with Forbidden. Rules of a folder that is gone are the administrators'.
    [[nodiscard]] Result<void> require(const Principal &caller, const QString &uid, Right least);
    /// Those of @p rules that the caller may see.
    [[nodiscard]] Result<std::vector<AlertRule>> visible(const Principal &caller, std::vector<AlertRule> rules);

private:
    ContentStore &m_content;
    ContentCatalogue &m_catalogue;
    PermissionsService &m_permissions;
};

} // namespace mdash
