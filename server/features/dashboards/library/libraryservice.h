#pragma once

#include "base/json.h"
#include "features/library/librarystore.h"

namespace mdash {

/// A new element, or a change of one, in which what is empty or absent stays.
struct LibraryDraft
{
    QString uid, name;
    qint64 kind = LibraryElement::panel, version = 0;
    JsonValue model;
    std::optional<QString> folderUid; // wins over folderId, unless it is empty
    std::optional<qint64> folderId;
};

struct LibraryPage
{
    std::vector<LibraryElement> elements;
    qint64 total = 0;
};

/// Rules of library elements, which go by the right on their folder. One per worker.
class LibraryService
{
public:
    LibraryService(LibraryStore &store, ContentRightsService &rights) : m_store(store), m_rights(rights) {}

    [[nodiscard]] Result<LibraryPage> search(const Principal &caller, LibrarySearch wanted);
    [[nodiscard]] Result<LibraryElement> get(const Principal &caller, const QString &uid);
    /// Fails with NotFound if there is none.
    [[nodiscard]] Result<std::vector<LibraryElement>> named(const Principal &caller, const QString &name);
    /// To the dashboards that the caller may see.
    [[nodiscard]] Result<std::vector<LibraryConnection>> connections(const Principal &caller, const LibraryElement &element);
    /// Of the panels among @p uids that the caller may see.
    [[nodiscard]] Result<std::vector<LibraryVersion>> versions(const Principal &caller, const QStringList &uids);
    /// Of what versions() gave, by uid.
    [[nodiscard]] auto models(OrgId orgId, const std::vector<LibraryVersion> &versions) { return m_store.models(orgId, versions); }

    Result<LibraryElement> create(const Principal &caller, const LibraryDraft &draft);
    Result<LibraryElement> change(const Principal &caller, const QString &uid, const LibraryDraft &draft);
    /// Answers its id. Fails with Forbidden, naming them, while dashboards show it.
    Result<qint64> remove(const Principal &caller, const QString &uid);

private:
    Result<ContentRight> targetFolder(const Principal &caller, const LibraryDraft &draft);
    Result<void> requireUnused(const Principal &caller, const LibraryElement &element);

    LibraryStore &m_store;
    ContentRightsService &m_rights;
};

/// Takes uid, name and model of @p draft, where it has them. Fails with InvalidInput.
[[nodiscard]] Result<void> applyLibraryDraft(const LibraryDraft &draft, LibraryElement &element);
/// Forbidden with @p sentence, and @p reason as `error`.
[[nodiscard]] tl::unexpected<Error> libraryElementInUse(const QString &sentence, const QString &reason);

} // namespace mdash
