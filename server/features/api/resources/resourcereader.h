#pragma once

#include "features/api/resources/resourceselector.h"
#include "features/api/resources/resourcesstore.h"
#include "features/dashboards/content/contentcatalogue.h"
#include "features/identity/permissions/permissionsservice.h"

namespace mdash {

/// Selects the objects of a list or a watch.
struct ResourceQuery
{
    enum class Of { Present, History, Trash };

    ContentKind kind = ContentKind::Dashboard;
    Of of = Of::Present;
    std::optional<QString> name{};
    ResourceSelector labels{}, fields{};

    [[nodiscard]] static Result<ResourceQuery> parse(ContentKind kind, const QString &labelSelector, const QString &fieldSelector);
    [[nodiscard]] bool matches(OrgId orgId, const Resource &resource) const;
    /// The cursor that continues a list after @p resource.
    [[nodiscard]] QString cursorOf(const Resource &resource) const;
};

/// Reads the resources that the caller may see. One per worker.
class ResourceReader
{
public:
    ResourceReader(Database &database, ContentStore &content, ContentCatalogue &catalogue, PermissionsService &permissions)
        : m_database(database), m_content(content), m_catalogue(catalogue), m_permissions(permissions)
    {}

    [[nodiscard]] ResourcesStore store(const Principal &caller, ContentKind kind) { return {m_database, kind, caller.orgId}; }
    [[nodiscard]] Result<qint64> newestVersion(const Principal &caller) { return m_content.sequence(caller.orgId); }

    /// Loads the data too. A non-zero @p seq selects an old version, which requires the Edit permission.
    [[nodiscard]] Result<Resource> get(const Principal &caller, ContentKind kind, const QString &name, qint64 seq = 0);
    /// Calls @p take for each resource after @p cursor until it returns false. Only the first @p preloaded of a batch may have data.
    Result<void> forEach(const Principal &caller, const ResourceQuery &query, QString cursor,
                         const std::function<Result<bool>(Resource &)> &take, std::size_t preloaded = 0);
    /// Returns one permission for each of @p resources.
    [[nodiscard]] Result<std::vector<Right>> permissionsOn(const Principal &caller, ContentKind kind,
                                                           const std::vector<Resource> &resources);
    /// Does not load the data. Fails with NotFound, or with Forbidden if the caller's permission is below @p minPermission.
    [[nodiscard]] Result<Resource> find(const Principal &caller, ContentKind kind, const QString &name, Right minPermission);

private:
    ResourcesStore::Resources batch(const Principal &caller, const ResourceQuery &query, const QString &cursor);

    Database &m_database;
    ContentStore &m_content;
    ContentCatalogue &m_catalogue;
    PermissionsService &m_permissions;
};

} // namespace mdash
