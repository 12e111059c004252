#pragma once

#include "features/content/contentcatalogue.h"
#include "features/content/trashstore.h"
#include "features/permissions/permissionsservice.h"

namespace mdash {

struct SearchHit;
struct SearchQuery;

/// Reads the trash. An item is shown to administrators, to whoever deleted it, and to those who may edit the folder that held it; if
/// there is no such folder, to the roles that could edit the item. Not for use within a transaction. One per worker.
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
    /// The last item of each uid; folders first, then by title.
    [[nodiscard]] Result<std::vector<SearchHit>> search(const Principal &caller, const SearchQuery &query);
    /// The deleted folders above @p item that the caller may restore, outermost first.
    [[nodiscard]] Result<std::vector<TrashItem>> foldersAbove(const Principal &caller, TrashItem item);
    /// The folders above @p item, the item, and what was deleted with it; each folder before its contents.
    [[nodiscard]] Result<std::vector<TrashItem>> restoredWith(const Principal &caller, const TrashItem &item, bool withFoldersAbove);
    [[nodiscard]] Result<TrashStore::AttachmentsByItem> attachments(OrgId orgId) { return m_store.attachments(orgId); }

private:
    TrashStore m_store;
    ContentStore &m_content;
    ContentCatalogue &m_catalogue;
    PermissionsService &m_permissions;
};

} // namespace mdash
