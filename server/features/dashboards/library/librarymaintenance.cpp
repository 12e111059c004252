#include "features/dashboards/library/librarymaintenance.h"

#include "base/try.h"
#include "features/dashboards/folders/foldersservice.h"
#include "features/dashboards/library/libraryreferences.h"
#include "features/dashboards/library/libraryservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> LibraryMaintenance::saved(Transaction &, const Principal &caller, const DashboardEntry &dashboard, const JsonValue &model,
                                       bool)
{
    QStringList uids = libraryUidsIn(model);
    TRY((uids.isEmpty() || caller.role == OrgRole::Admin ? Result<void>() : dropHidden(caller, dashboard, uids)));
    return uids.isEmpty() ? Result<void>() : m_store.connect(caller.orgId, dashboard.id, dashboard.version, uids);
}

Result<UserTextList> LibraryMaintenance::restored(const Principal &caller, const JsonValue &model)
{
    UserTextList warnings;
    for (const QString &uid : libraryUidsIn(model)) {
        const auto kept = TRY(m_store.takeKept(caller.orgId, uid));
        if (kept)
            TRY(insertIfMissing(caller, *kept));
        const qint64 found = TRY(m_store.count(caller.orgId, {.uid = uid}));
        if (found == 0)
            warnings << userText("library.missingAfterRestore",
                                 u"\"%1\" lacks the library panel %2: restore the panel's folder if it is in the trash"_s,
                                 model["title"].text(), uid);
    }
    return warnings;
}

Result<void> LibraryMaintenance::dropHidden(const Principal &caller, const DashboardEntry &dashboard, QStringList &uids)
{
    const auto added = TRY(m_store.unconnected(caller.orgId, dashboard.id, dashboard.version - 1, uids));
    for (const auto &[uid, folderId] : added) {
        const auto isVisible = TRY(maySee(caller, folderId));
        if (!isVisible)
            uids.removeAll(uid);
    }
    return {};
}

/// Reads the rows, because the catalogue must not be used in a transaction.
Result<bool> LibraryMaintenance::maySee(const Principal &caller, FolderId folderId)
{
    const auto folder = TRY(m_folders.find(caller.orgId, folderId));
    const std::vector<FolderEntry> parents = TRY(m_folders.path(caller.orgId, folder ? folder->parentUid : QString()));
    return m_permissions.rightOn(caller, SecuredObject::folder(folderId, idsOf(parents))).map([](Right permission) {
        return permission >= Right::View;
    });
}

/// Skips invalid elements. The imported dashboard has its own copy of each panel.
Result<void> LibraryMaintenance::importOne(const Principal &caller, qint64 folderId, const JsonValue &exported)
{
    const LibraryDraft draft{.uid = exported["uid"].text(), .name = exported["name"].text(), .model = exported["model"]};
    LibraryElement element{.name = draft.uid, .folder = {.id = folderId}};
    const bool isPanel = exported["kind"].integer(LibraryElement::panel) == LibraryElement::panel && draft.model.isObject();
    if (!isPanel || draft.uid.isEmpty() || !applyLibraryDraft(draft, element))
        return {};
    return insertIfMissing(caller, std::move(element));
}

Result<void> LibraryMaintenance::insertIfMissing(const Principal &caller, LibraryElement element)
{
    const auto known = TRY(m_store.count(caller.orgId, {.uid = element.uid}));
    if (known > 0)
        return {};
    const qint64 duplicates = TRY(m_store.count(caller.orgId, {.name = element.name, .folderIds = std::set{element.folder.id}}));
    if (duplicates > 0)
        element.name = u"%1 (%2)"_s.arg(element.name.left(200), element.uid);
    return m_store.insert(caller.orgId, element, caller.userId);
}

Result<void> LibraryMaintenance::imported(const Principal &caller, const DashboardEntry &dashboard, const JsonValue &elements)
{
    const auto folder = TRY(m_folders.find(caller.orgId, dashboard.folderUid));
    std::vector<JsonValue> exported = elements.elements();
    for (const JsonMember &each : elements.members())
        exported.push_back(each.value);
    for (const JsonValue &each : exported)
        TRY(importOne(caller, folder ? folder->id.value : 0, each));
    return {};
}

Result<void> LibraryMaintenance::remove(Transaction &, OrgId orgId, const SqlValues &folderUids, const QString &)
{
    const std::vector<QString> used = TRY(m_store.usedInFolders(orgId, folderUids));
    if (!used.empty())
        return libraryElementInUse(
            userText("library.folderInUse", u"Folder could not be deleted because it contains library elements in use"_s),
            userText("library.elementsInUse", u"dashboards use \"%1\""_s, QStringList(used.begin(), used.end()).join(u"\", \"")));
    return m_store.removeInFolders(orgId, folderUids);
}

} // namespace mdash
