#pragma once

#include "features/dashboards/content/contentcatalogue.h"
#include "features/dashboards/content/trashstore.h"
#include "features/identity/permissions/permissionsservice.h"

namespace mdash {

struct SearchHit;
struct SearchQuery;

/// Reads the trash. An item is visible to administrators, to the user who deleted it, and to editors of its former folder. If there is no
/// such folder, it is visible to the roles that could edit the item. Do not use in a transaction. One per worker.
class TrashListService
{
public:
    TrashListService(Database &database, ContentStore &content, ContentCatalogue &catalogue, PermissionsService &permissions)
        : m_store(database), m_content(content), m_catalogue(catalogue), m_permissions(permissions)
    {}

    /// Most recently deleted first.
    [[nodiscard]] Result<std::vector<TrashItem>> list(const Principal &caller, const TrashStore::Filter &filter);
    /// Fails with NotFound.
    [[nodiscard]] Result<TrashItem> find(const Principal &caller, ContentKind kind, qint64 id);
    /// The last deleted item for each uid. Folders come first. Sorted by title.
    [[nodiscard]] Result<std::vector<SearchHit>> search(const Principal &caller, const SearchQuery &query);
    /// The deleted ancestors of @p item that the caller may restore, outermost first.
    [[nodiscard]] Result<std::vector<TrashItem>> foldersAbove(const Principal &caller, TrashItem item);
    /// The ancestors of @p item, the item itself, and everything that was deleted with it. Folders come first, outermost first.
    [[nodiscard]] Result<std::vector<TrashItem>> restoredWith(const Principal &caller, const TrashItem &item, bool withFoldersAbove);
    [[nodiscard]] Result<TrashStore::AttachmentsByItem> attachments(OrgId orgId) { return m_store.attachments(orgId); }

private:
    TrashStore m_store;
    ContentStore &m_content;
    ContentCatalogue &m_catalogue;
    PermissionsService &m_permissions;
};

} // namespace mdash
