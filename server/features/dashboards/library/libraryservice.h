#pragma once

#include "base/json.h"
#include "features/dashboards/library/librarystore.h"

namespace mdash {

/// A new element, or an update in which empty or absent fields are left unchanged.
struct LibraryDraft
{
    QString uid, name;
    qint64 kind = LibraryElement::panel, version = 0;
    JsonValue model;
    std::optional<QString> folderUid; // overrides folderId unless it is empty
    std::optional<qint64> folderId;
};

struct LibraryPage
{
    std::vector<LibraryElement> elements;
    qint64 total = 0;
};

/// Business logic for library elements. Access follows the permission on their folder. One per worker.
class LibraryService
{
public:
    LibraryService(LibraryStore &store, ContentPermissionsService &permissions) : m_store(store), m_permissions(permissions) {}

    [[nodiscard]] Result<LibraryPage> search(const Principal &caller, LibrarySearch wanted);
    [[nodiscard]] Result<LibraryElement> get(const Principal &caller, const QString &uid);
    /// Fails with NotFound if there is none.
    [[nodiscard]] Result<std::vector<LibraryElement>> named(const Principal &caller, const QString &name);
    /// The element's connections to dashboards that the caller may see.
    [[nodiscard]] Result<std::vector<LibraryConnection>> connections(const Principal &caller, const LibraryElement &element);
    /// The versions of the panels in @p uids that the caller may see.
    [[nodiscard]] Result<std::vector<LibraryVersion>> versions(const Principal &caller, const QStringList &uids);
    /// The models for a result of versions(), by uid.
    [[nodiscard]] auto models(OrgId orgId, const std::vector<LibraryVersion> &versions) { return m_store.models(orgId, versions); }

    Result<LibraryElement> create(const Principal &caller, const LibraryDraft &draft);
    Result<LibraryElement> change(const Principal &caller, const QString &uid, const LibraryDraft &draft);
    /// Returns the element's id. Fails with Forbidden, naming the dashboards, if any still use it.
    Result<qint64> remove(const Principal &caller, const QString &uid);

private:
    Result<void> requireOpenToViewers(OrgId orgId, const LibraryElement &element);
    Result<ContentPermission> targetFolder(const Principal &caller, const LibraryDraft &draft);
    /// Fails if dashboards use the element. Those in the trash get it back when they are restored.
    Result<void> releaseUid(const Principal &caller, const LibraryElement &element);

    LibraryStore &m_store;
    ContentPermissionsService &m_permissions;
};

/// Copies the uid, name and model of @p draft, where they are set. Fails with InvalidInput.
[[nodiscard]] Result<void> applyLibraryDraft(const LibraryDraft &draft, LibraryElement &element);
/// A Forbidden error with the message @p message, and @p reason in the field `error`.
[[nodiscard]] tl::unexpected<Error> libraryElementInUse(const UserText &message, const UserText &reason);

} // namespace mdash
