#pragma once

#include "features/content/contentcatalogue.h"
#include "features/permissions/permissionsservice.h"
#include "features/resources/resourceselector.h"
#include "features/resources/resourcesstore.h"

namespace mdash {

/// Which objects a list or a watch is about.
struct ResourceQuery
{
    enum class Of { Present, History, Trash };

    ContentKind kind = ContentKind::Dashboard;
    Of of = Of::Present;
    std::optional<QString> name{};
    ResourceSelector labels{}, fields{};

    [[nodiscard]] static Result<ResourceQuery> parse(ContentKind kind, const QString &labelSelector, const QString &fieldSelector);
    [[nodiscard]] bool matches(OrgId orgId, const Resource &resource) const;
    /// After which a list goes on.
    [[nodiscard]] QString cursorOf(const Resource &resource) const;
};

/// Reads resources as far as the caller may. One per worker.
class ResourceReader
{
public:
    ResourceReader(Database &database, ContentStore &content, ContentCatalogue &catalogue, PermissionsService &permissions)
        : m_database(database), m_content(content), m_catalogue(catalogue), m_permissions(permissions)
    {}

    [[nodiscard]] ResourcesStore store(const Principal &caller, ContentKind kind) { return {m_database, kind, caller.orgId}; }
    [[nodiscard]] Result<qint64> newestVersion(const Principal &caller) { return m_content.sequence(caller.orgId); }

    /// With its data. @p seq other than 0 asks for an old version, which takes the right to edit.
    [[nodiscard]] Result<Resource> get(const Principal &caller, ContentKind kind, const QString &name, qint64 seq = 0);
    /// Calls @p take with those after @p cursor, not loaded, until it answers false.
    Result<void> forEach(const Principal &caller, const ResourceQuery &query, QString cursor,
                         const std::function<Result<bool>(Resource &)> &take);
    /// One for each of @p resources.
    [[nodiscard]] Result<std::vector<Right>> rightsOn(const Principal &caller, ContentKind kind, const std::vector<Resource> &resources);
    /// Not loaded. Fails with NotFound, and with Forbidden below @p least.
    [[nodiscard]] Result<Resource> find(const Principal &caller, ContentKind kind, const QString &name, Right least);

private:
    ResourcesStore::Resources batch(const Principal &caller, const ResourceQuery &query, const QString &cursor);

    Database &m_database;
    ContentStore &m_content;
    ContentCatalogue &m_catalogue;
    PermissionsService &m_permissions;
};

} // namespace mdash
