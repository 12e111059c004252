#include "features/library/libraryupkeep.h"

#include "features/folders/foldersservice.h"
#include "features/library/libraryreferences.h"
#include "features/library/libraryservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> LibraryUpkeep::saved(Transaction &, const Principal &caller, const DashboardEntry &dashboard, const JsonValue &model)
{
    QStringList uids = libraryUidsIn(model);
    return (uids.isEmpty() || caller.role == OrgRole::Admin ? Result<void>() : dropHidden(caller, dashboard, uids)).and_then([&] {
        return uids.isEmpty() ? Result<void>() : m_store.connect(caller.orgId, dashboard.id, dashboard.version, uids);
    });
}

Result<void> LibraryUpkeep::dropHidden(const Principal &caller, const DashboardEntry &dashboard, QStringList &uids)
{
    const auto added = m_store.unconnected(caller.orgId, dashboard.id, dashboard.version - 1, uids);
    if (!added)
        return tl::unexpected(added.error());
    for (const auto &[uid, folderId] : *added) {
        const auto isVisible = maySee(caller, folderId);
        if (!isVisible)
            return tl::unexpected(isVisible.error());
        if (!*isVisible)
            uids.removeAll(uid);
    }
    return {};
}

/// By the rows: the catalogue must not be read within a transaction.
Result<bool> LibraryUpkeep::maySee(const Principal &caller, FolderId folderId)
{
    return m_folders.find(caller.orgId, folderId)
        .and_then(
            [&](const std::optional<FolderEntry> &folder) { return m_folders.path(caller.orgId, folder ? folder->parentUid : QString()); })
        .and_then([&](const std::vector<FolderEntry> &parents) {
            return m_permissions.rightOn(caller, SecuredObject::folder(folderId, idsOf(parents)));
        })
        .map([](Right right) { return right >= Right::View; });
}

/// What cannot be an element is left out: the imported dashboard has its own copy of each panel.
Result<void> LibraryUpkeep::importOne(const Principal &caller, qint64 folderId, const JsonValue &exported)
{
    const LibraryDraft draft{.uid = exported["uid"].text(), .name = exported["name"].text(), .model = exported["model"]};
    LibraryElement element{.name = draft.uid, .folder = {.id = folderId}};
    const bool isPanel = exported["kind"].integer(LibraryElement::panel) == LibraryElement::panel && draft.model.isObject();
    if (!isPanel || draft.uid.isEmpty() || !applyLibraryDraft(draft, element))
        return {};
    const auto known = m_store.count(caller.orgId, {.uid = element.uid});
    if (!known || *known > 0)
        return known.map([](qint64) {});
    return m_store.count(caller.orgId, {.name = element.name, .folderIds = std::set{folderId}}).and_then([&](qint64 namesakes) {
        if (namesakes > 0)
            element.name = u"%1 (%2)"_s.arg(element.name.left(200), element.uid);
        return m_store.insert(caller.orgId, element, caller.userId);
    });
}

Result<void> LibraryUpkeep::imported(const Principal &caller, const DashboardEntry &dashboard, const JsonValue &elements)
{
    const auto folder = m_folders.find(caller.orgId, dashboard.folderUid);
    if (!folder)
        return tl::unexpected(folder.error());
    std::vector<JsonValue> exported = elements.elements();
    for (const JsonMember &each : elements.members())
        exported.push_back(each.value);
    for (const JsonValue &each : exported) {
        if (auto done = importOne(caller, *folder ? (*folder)->id.value : 0, each); !done)
            return done;
    }
    return {};
}

Result<void> LibraryUpkeep::remove(Transaction &, OrgId orgId, const QString &folderUid, const QString &)
{
    return m_store.usedInFolder(orgId, folderUid).and_then([&](const std::vector<QString> &used) -> Result<void> {
        if (!used.empty())
            return libraryElementInUse(u"Folder could not be deleted because it contains library elements in use"_s,
                                       u"dashboards show \"%1\""_s.arg(QStringList(used.begin(), used.end()).join(u"\", \"")));
        return m_store.removeInFolder(orgId, folderUid);
    });
}

} // namespace mdash
